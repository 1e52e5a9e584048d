package trail

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/stacksignal"
	"github.com/micacloud/mica/internal/test/require"
)

var begin = time.Date(2026, 3, 1, 23, 59, 0, 0, time.UTC)

// clock is the journal's fake clock.
type clock struct{ at time.Time }

func (c *clock) now() time.Time { return c.at }

func newJournal(t *testing.T, c *clock, keep time.Duration) *Journal {
	t.Helper()
	j := New(&Journal{Dir: t.TempDir(), What: What{Changes: true, Refused: true}, Keep: keep, Log: slog.New(slog.DiscardHandler), Now: c.now})
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { j.Run(ctx); close(done) }()
	t.Cleanup(func() { cancel(); <-done })
	return j
}

func call(account, name string, form map[string][]string) Call {
	return Call{Who: action.Identity{Account: account, User: "amy", AccessKey: "AK1", Region: "us-east-1", From: "192.88.99.1"}, Signs: "ec2", Action: name, ID: "r", Request: &protocol.Request{Form: form}}
}

// The pages together have all records, newest first, across midnight and regardless of other callers' requests. This
// includes files that are larger than one read.
func TestPages(t *testing.T) {
	c := &clock{begin}
	j := newJournal(t, c, 0)
	const n = 700
	for i := range n {
		c.at = c.at.Add(time.Second)
		j.Add(call("1", "RunInstances", map[string][]string{"ImageId": {fmt.Sprint("ami-", i)}, "Pad": {strings.Repeat("x", 500)}}))
		j.Add(call("2", "StopInstances", nil))
	}
	q, seen, pages := Query{Account: "1", Max: 50}, n-1, 0
	for {
		found, err := j.Lookup(t.Context(), q)
		require.NoError(t, err)
		for _, e := range found.Entries {
			if want := fmt.Sprintf(`"imageId":"ami-%d"`, seen); !strings.Contains(string(e.Event), want) {
				t.Fatalf("%s is not the next: %.300s", want, e.Event)
			}
			seen--
		}
		pages++
		if found.Down == 0 {
			break
		}
		q.Before = found.Down
	}
	if seen != -1 || pages < n/50 {
		t.Errorf("%d records were left out, on %d pages", seen+1, pages)
	}
	at := begin.Add(100 * time.Second).UnixNano()
	found, err := j.Lookup(t.Context(), Query{Account: "1", Max: 50, After: at, Before: at + 10e9})
	if err != nil || len(found.Entries) != 10 || found.Down != 0 {
		t.Errorf("ten seconds have %d records, down to %d, %v", len(found.Entries), found.Down, err)
	}
}

// Each lookup attribute finds only its own calls. No secret is written to disk, and a line that a crash truncated does
// not damage other lines.
func TestAttributesAndSecrets(t *testing.T) {
	c := &clock{begin}
	j := newJournal(t, c, 0)
	made := call("1", "RunInstances", map[string][]string{"ImageId": {"ami-0123456789abcdef0"}, "KeyName": {"k"}, "UserData": {"c2VjcmV0"}, "Filter.1.Name": {"a"}, "Filter.1.Value.1": {"b"}})
	made.Answer = []byte(`<instanceId>i-0123456789abcdef0</instanceId>`)
	j.Add(made)
	j.settle()
	file := filepath.Join(j.Dir, "2026-03-01", "1.json")
	f, err := os.OpenFile(file, os.O_APPEND|os.O_WRONLY, 0)
	require.NoError(t, err)
	if _, err := f.WriteString(`{"at":17,"event":{"cut`); err != nil {
		t.Fatal(err)
	}
	_ = f.Close()
	refused := call("1", "PutParameter", nil)
	refused.Sensitive = []string{"Value"}
	refused.Signs, refused.Code, refused.Who.User, refused.Who.AccessKey = "ssm", "ValidationException", "root", "AK2"
	refused.Request = &protocol.Request{Protocol: protocol.JSON11, Document: []byte(`{"Name":"/db","Value":"c2VjcmV0"}`)}
	j.Add(refused)
	j.settle()
	b, err := os.ReadFile(file)
	if err != nil || bytes.Contains(b, []byte("c2VjcmV0")) || !bytes.Contains(b, []byte(`"userData":"HIDDEN`)) || !bytes.Contains(b, []byte(`"filter":[{"name":"a","value":["b"]}]`)) {
		t.Errorf("%v\n%s", err, b)
	}
	for at, want := range map[[2]string]string{
		{"EventName", "RunInstances"}: "RunInstances", {"EventName", "Run"}: "", {"Username", "root"}: "PutParameter", {"Username", "amy"}: "RunInstances",
		{"AccessKeyId", "AK2"}: "PutParameter", {"EventSource", "ec2.amazonaws.com"}: "RunInstances", {"ReadOnly", "true"}: "", {"ResourceName", "i-0123456789abcdef0"}: "RunInstances",
		{"ResourceName", "ami-0123456789abcdef0"}: "RunInstances", {"ResourceType", "AWS::EC2::KeyPair"}: "RunInstances", {"ResourceType", "AWS::EC2::VPC"}: "",
	} {
		found, err := j.Lookup(t.Context(), Query{Account: "1", Region: "us-east-1", Max: 50, Attribute: at[0], Value: at[1]})
		got := ""
		for _, e := range found.Entries {
			var r Record
			if json.Unmarshal(e.Event, &r) != nil {
				t.Fatalf("%s", e.Event)
			}
			got += r.Name
		}
		if err != nil || got != want {
			t.Errorf("%v: %q %v, want %q", at, got, err, want)
		}
	}
}

func TestOldDaysGo(t *testing.T) {
	c := &clock{begin}
	j := newJournal(t, c, 48*time.Hour)
	for range 5 {
		j.Add(call("1", "StopInstances", nil))
		j.settle()
		c.at = c.at.Add(24 * time.Hour)
	}
	j.tidy()
	if got := j.days(); len(got) != 2 || got[0] != "2026-03-04" {
		t.Errorf("on %s there are %v", c.at, got)
	}
}

// The results of several servers are merged. Records that one server has not scanned yet come on a later page.
func TestMerge(t *testing.T) {
	e := func(all ...int64) (out []Entry) {
		for _, at := range all {
			out = append(out, Entry{At: at})
		}
		return out
	}
	got := Merge(3, Found{Entries: e(9, 7, 5), Down: 5}, Found{Entries: e(8, 2)})
	if fmt.Sprint(got) != fmt.Sprint(Found{Entries: e(9, 8, 7), Down: 7}) {
		t.Errorf("%v", got)
	}
	got = Merge(50, Found{Entries: e(9, 7, 5), Down: 5}, Found{Entries: e(8, 2)})
	if fmt.Sprint(got) != fmt.Sprint(Found{Entries: e(9, 8, 7, 5), Down: 5}) {
		t.Errorf("%v", got)
	}
}

// A trail delivers each call once while its bucket accepts writes, and delivers the rejected calls later.
func TestTrailsAreDelivered(t *testing.T) {
	c, db := &clock{begin}, store.NewMemory()
	j := newJournal(t, c, 0)
	row := &model.Trail{ID: "t", LogGroup: "arn:aws:logs:us-east-1:1:log-group:calls:*", Owned: model.Owned{Account: "1", Region: "us-east-1"}, Name: "all", Bucket: "b", Prefix: "p", Logging: true, Started: begin}
	require.NoError(t, db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) error { return store.Trails.Put(tx, row) }))
	objects, full, logged := map[string][]byte{}, false, ""
	courier := &Deliverer{DB: db, Log: slog.New(slog.DiscardHandler), Now: c.now, Servers: func() map[string]LookupFunc { return map[string]LookupFunc{"server-1": j.Lookup} },
		Lines: func(_ context.Context, _ store.DB, _ model.Owned, group, _ string, lines []model.LogEvent) error {
			for _, l := range lines {
				logged += " " + group + ":" + regexp.MustCompile(`Call\d|Theirs`).FindString(l.Message)
			}
			return nil
		},
		Put: func(_ context.Context, to *model.Trail, name string, b []byte) error {
			if full {
				return fmt.Errorf("no room")
			}
			objects[to.Bucket+"/"+name] = b
			return nil
		}}
	for i := range 4 {
		c.at = c.at.Add(time.Minute)
		j.Add(call("1", fmt.Sprint("Call", i), nil))
		j.Add(call("2", "Theirs", nil))
		full = i == 1
		courier.Deliver(t.Context(), c.at.Add(time.Second))
		if fault := store.Trails.Get(db.Stale(), "t").Fault; (fault != "") != full {
			t.Errorf("after call %d the fault is %q", i, fault)
		}
	}
	if logged != " calls:Call0 calls:Call1 calls:Call2 calls:Call3" {
		t.Errorf("log groups got%s", logged)
	}
	text := ""
	for name, b := range objects {
		if !strings.HasPrefix(name, "b/p/AWSLogs/1/CloudTrail/us-east-1/2026/03/02/1_CloudTrail_us-east-1_20260302T00") {
			t.Errorf("an object is called %s", name)
		}
		z, err := gzip.NewReader(bytes.NewReader(b))
		require.NoError(t, err)
		var all struct{ Records []Record }
		require.NoError(t, json.NewDecoder(z).Decode(&all))
		for _, r := range all.Records {
			text += r.Name + " "
		}
	}
	for i := range 4 {
		if strings.Count(text, fmt.Sprintf("Call%d ", i)) != 1 {
			t.Errorf("delivered are %s", text)
		}
	}
	if len(objects) != 3 || strings.Contains(text, "Theirs") {
		t.Errorf("%d objects with %s", len(objects), text)
	}
}

// TestIDsAreFound compares the IDs that are found with the regular expression's matches in the whole text.
func TestIDsAreFound(t *testing.T) {
	parts := []string{"i", "eni", "vpc-peering", "-", "-", "0123456789abcdef0", "fffffffffffffffff", "0123", "_", " ", "<", "X", "ä", "/"}
	rapid.Check(t, func(t *rapid.T) {
		text := []byte(strings.Join(rapid.SliceOfN(rapid.SampledFrom(parts), 0, 30).Draw(t, "parts"), ""))
		var got []string
		for id := range idsIn(text) {
			got = append(got, string(id))
		}
		var want []string
		for _, id := range ids.FindAll(text, -1) {
			want = append(want, string(id))
		}
		if !slices.Equal(got, want) {
			t.Fatalf("in %q: %q, want %q", text, got, want)
		}
	})
}

func TestWaitConditionHandlesAreRedacted(t *testing.T) {
	url := stacksignal.NewURL("111111111111", "eu-central-1")
	c := call("111111111111", "CreateTags", map[string][]string{"Tag.1.Value": {"see " + url}})
	c.Message = url + " is not valid"

	r := record(&c, time.Now())
	if text := string(r.Parameters) + r.ErrorMessage; strings.Count(text, "eu-central-1/***") != 2 || strings.Contains(text, url[len(url)-8:]) {
		t.Error(text)
	}
}

func TestAServiceNamesItsResources(t *testing.T) {
	c := call("111111111111", "DeleteSecret", map[string][]string{"SecretId": {"db"}})
	c.ResourceMembers = map[string]string{"SecretId": "AWS::SecretsManager::Secret"}

	got := record(&c, time.Now()).Resources
	if len(got) != 1 || got[0] != (Resource{"AWS::SecretsManager::Secret", "db"}) {
		t.Errorf("the call has the resources %v", got)
	}
}
