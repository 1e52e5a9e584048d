package permissions

import (
	"hash/fnv"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire"
	"github.com/micacloud/mica/controlplane/api/wire/gen/logs"
	"github.com/micacloud/mica/controlplane/services/conformance/oversized"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/kit/authref"
	"github.com/micacloud/mica/internal/base/bounded/boundedtest"
	"github.com/micacloud/mica/internal/test/testkit"
)

// costlier has the requests that may allocate more than boundedtest.Limit: a pattern of their names, their limit, and the reason.
var costlier = []struct {
	pattern string
	limit   int
	reason  string
}{
	{"iam:*Password*", 40 << 20, "Argon2 needs 19 MiB for each password, to make guessing expensive"},
}

// maxHeaders is the most that a client can put into the target and the headers. The HTTP server enforces it.
const maxHeaders = 32 << 10

func (f *front) checkCost(r *oversized.Request) {
	f.t.Helper()
	if r == nil || r.Size()-len(r.Body) > maxHeaders {
		return
	}
	limit := boundedtest.Limit(r.Size())
	for _, c := range costlier {
		if authref.Match(c.pattern, r.Name) {
			limit = max(limit, c.limit)
		}
	}

	began := time.Now()
	response, allocated := f.send(r)
	if took := time.Since(began); took > 150*time.Millisecond {
		f.t.Logf("slow: %s took %v (%d)", r.Name, took.Round(time.Millisecond), response.Code)
	}
	if allocated > limit {
		f.t.Errorf("%s: a request of %d KiB allocated %d MiB, and may allocate %d (status %d)",
			r.Name, r.Size()>>10, allocated>>20, limit>>20, response.Code)
	}
	if log := f.log.String(); strings.Contains(log, "panic") {
		f.t.Errorf("%s: %.2000s", r.Name, log)
	}
	f.log.Reset()
}

// random returns a source that depends on a seed and an action, so that a new action does not change the others' requests.
func random(seed uint64, a *wire.Action[*action.Call]) *rand.Rand {
	h := fnv.New64()
	h.Write([]byte(a.Name))
	return rand.New(rand.NewPCG(seed, h.Sum64()))
}

// checkCosts sends each action some random requests, and one in every of the texts for each member that may have a document.
func checkCosts(t *testing.T, seed uint64, requests, every int) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		f := newFront(t, w, s)
		for _, a := range actions {
			r := random(seed, a)
			for _, base := range f.model.Bases(a.Name) {
				for range requests {
					f.checkCost(f.model.Random(r, a.Name, base))
				}
				for _, member := range f.model.Members(a.Name) {
					if !member.IsDocument() {
						continue
					}
					for _, text := range oversized.Texts {
						for _, size := range member.Sizes() {
							if r.IntN(every) == 0 {
								f.checkCost(f.model.WithText(a.Name, base, member, text, size))
							}
						}
					}
				}
			}
			f.records()
		}
	})
}

// These tests measure the whole process, so none of this package's tests may be parallel. They are not short,
// because the race detector empties sync.Pool at random, which multiplies allocations.
func TestRequestsCostInProportion(t *testing.T) {
	testkit.NotShort(t)
	checkCosts(t, 1, 2, 40)
}

// TestManyRequestsCostInProportion tries every text in every document. MICA_COST_SEED chooses other random requests.
//
//testrun:covers internal/base/bounded
func TestManyRequestsCostInProportion(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	seed, _ := strconv.ParseUint(os.Getenv("MICA_COST_SEED"), 10, 64)
	checkCosts(t, seed, 12, 1)
}

func TestBodiesCostInProportion(t *testing.T) {
	testkit.NotShort(t)
	for service, name := range map[string]string{
		"ec2": "CreateTags", "cloudwatch": "PutDashboard", "ssm": "PutParameter", "fis": "CreateExperimentTemplate",
		"route53": "ChangeResourceRecordSets", "s3": "PutBucketTagging",
	} {
		w := newWorld(t, service)
		f := newFront(t, w, kit.Service{API: w.Registry.Service(service)})
		for _, r := range f.model.Bodies(name) {
			f.checkCost(r)
		}
	}
}

// By AWS's rule, an event counts as its message and 26 bytes. These are almost 1 MiB, and twice that in JSON.
func TestAFullBatchOfLogEventsIsNotTooLarge(t *testing.T) {
	testkit.NotShort(t)
	w := newWorld(t, "logs")
	f := newFront(t, w, kit.Service{API: w.Registry.Service("logs")})
	do[logs.CreateLogStreamResult](w, "logs:CreateLogStream", &logs.CreateLogStreamRequest{LogGroupName: new("app"), LogStreamName: new("s")})
	event := oversized.Members{"timestamp": int(time.Now().UnixMilli()), "message": strings.Repeat(`"`, 78)}
	r := f.model.Encode("PutLogEvents", oversized.Members{"logGroupName": "app", "logStreamName": "s", "logEvents": slices.Repeat([]any{event}, 10_000)})
	if response, _ := f.send(r); !strings.Contains(response.Body.String(), "does not store log events") { // the last step fails here
		t.Errorf("%d %.200s", response.Code, response.Body)
	}
	f.checkCost(r)

	r.Signs = "ssm"
	if response, _ := f.send(r); response.Code != http.StatusRequestEntityTooLarge {
		t.Errorf("signed for another service: %d %.200s", response.Code, response.Body)
	}
}

// A suspended account's large request is refused unparsed, so it costs little more than its own bytes.
func TestSuspendedAccountsAreRefusedFirst(t *testing.T) {
	eachService(t, func(t *testing.T, w *world, s kit.Service, actions []*wire.Action[*action.Call]) {
		f := newFront(t, w, s)
		f.suspend()
		for _, a := range actions {
			r := f.model.Encode(a.Name, f.model.Smallest(a.Name))
			if response, _ := f.send(r); response.Code != http.StatusForbidden {
				t.Errorf("%s: %d %.200s", r.Name, response.Code, response.Body)
			}
			r.Body = append(r.Body, strings.Repeat(" %zz<", 8<<10)...) // no parser accepts this
			if response, _ := f.send(r); r.Method != http.MethodHead && !strings.Contains(response.Body.String(), "Blocked") {
				t.Errorf("%s with a large body: %d %.200s", r.Name, response.Code, response.Body)
			}
		}
	})
}
