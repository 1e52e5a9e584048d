package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"sync"
	"time"
)

// errLeftOut is returned by a benchmark whose baseline is not installed on this machine.
var errLeftOut = errors.New("left out")

// botoPage is the page size of a Describe call, and botoInstances is the total number of instances.
const botoPage, botoInstances = 1000, 2000

// botoClient repeats a call and prints the seconds that each took, excluding Python's startup. For "answer", it counts
// only the time until the response arrives, because boto3 takes longer to parse a page than Mica takes to produce it.
const botoClient = `
import sys, time, boto3
from botocore.config import Config
from botocore.httpsession import URLLib3Session
call, times, n = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
ec2 = boto3.client("ec2", config=Config(retries={"total_max_attempts": 1}, read_timeout=600))
launch = dict(ImageId=sys.argv[4], InstanceType="t3.nano")
if sys.argv[5]:
    launch["SubnetId"] = sys.argv[5]
if call == "image":
    print(ec2.describe_images()["Images"][0]["ImageId"])
    sys.exit()
waited, send = 0, URLLib3Session.send
def timed(self, request):
    global waited
    began = time.perf_counter()
    answer = send(self, request)
    answer.content
    waited += time.perf_counter() - began
    return answer
URLLib3Session.send = timed
def once():
    if call == "launch":
        got = len(ec2.run_instances(MinCount=n, MaxCount=n, **launch)["Instances"])
    else:
        got = sum(len(r["Instances"]) for r in ec2.describe_instances(MaxResults=n)["Reservations"])
    assert got == n, got
if times > 1:
    once()
waited, began = 0, time.perf_counter()
for _ in range(times):
    once()
took = time.perf_counter() - began
print((waited if call == "answer" else took) / times)
`

// botoSide is an endpoint that boto3 calls.
type botoSide struct{ endpoint, image, subnet string }

// ask has a new client do a call some times, and returns how long one took.
func (s *botoSide) ask(ctx context.Context, call string, times, n int) (time.Duration, error) {
	out, err := s.client(ctx, call, times, n)
	if err != nil {
		return 0, err
	}
	seconds, err := strconv.ParseFloat(out, 64)
	return time.Duration(seconds * float64(time.Second)), err
}

func (s *botoSide) client(ctx context.Context, call string, times, n int) (string, error) {
	cmd := exec.CommandContext(ctx, "python3", "-c", botoClient, call, strconv.Itoa(times), strconv.Itoa(n), s.image, s.subnet)
	cmd.Env = append(os.Environ(), "AWS_ENDPOINT_URL="+s.endpoint, "AWS_ACCESS_KEY_ID="+signer.AccessKey, "AWS_SECRET_ACCESS_KEY="+signer.Secret,
		"AWS_DEFAULT_REGION="+signer.Region, "AWS_EC2_METADATA_DISABLED=true")
	var said bytes.Buffer
	cmd.Stderr = &said
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("boto3: %w: %s", err, said.String())
	}
	return strings.TrimSpace(string(out)), nil
}

// hasPython returns an error unless a Python module is installed.
func hasPython(ctx context.Context, module string) error {
	if exec.CommandContext(ctx, "python3", "-c", "import "+module).Run() != nil {
		return fmt.Errorf("%w: python3 has no %s", errLeftOut, module)
	}
	return nil
}

// withBoto runs fn with a cloud of simulated hosts that boto3 calls.
func withBoto(ctx context.Context, fn func(*botoSide) error) error {
	if err := hasPython(ctx, "boto3"); err != nil {
		return err
	}
	return withSimulatedCloud(ctx, func(c *cloud) error {
		l, err := newLauncher(ctx, c, botoInstances)
		if err != nil {
			return err
		}
		return fn(&botoSide{"http://" + c.address, l.image, l.subnets[0]})
	}, "--sim-vcpus", "4096", "--sim-memory", "8192G")
}

// botoAlone compares a client's call rate against Mica with its maximum rate, measured against a server that responds
// instantly.
func botoAlone(call string, n int) func(context.Context, bool) (float64, float64, error) {
	return func(ctx context.Context, _ bool) (ours, baseline float64, err error) {
		err = withBoto(ctx, func(mica *botoSide) error {
			fixed := httptest.NewServer(&fixedAnswers{to: mica.endpoint, known: map[string][]byte{}})
			defer fixed.Close()
			at := *mica
			at.endpoint = fixed.URL
			side := func(s *botoSide) func() (time.Duration, error) {
				return func() (time.Duration, error) { return s.ask(ctx, call, max(5, 200/n), n) }
			}
			ours, baseline, err = turns(4, side(mica), side(&at))
			ours, baseline = 1/ours, 1/baseline
			return err
		})
		return ours, baseline, err
	}
}

// fixedAnswers replays, for each action, another server's response to the first call.
type fixedAnswers struct {
	to    string
	mu    sync.Mutex
	known map[string][]byte
}

// ServeHTTP implements http.Handler.
func (f *fixedAnswers) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	body, err := io.ReadAll(r.Body)
	if err != nil {
		return
	}
	form, _ := url.ParseQuery(string(body))
	f.mu.Lock()
	defer f.mu.Unlock()
	answer := f.known[form.Get("Action")]
	if answer == nil {
		req := r.Clone(r.Context()) // with its host, which is signed
		req.RequestURI, req.Body = "", io.NopCloser(bytes.NewReader(body))
		if req.URL, err = url.Parse(f.to + r.URL.String()); err == nil {
			answer, err = answerTo(req)
		}
		if err != nil {
			http.Error(w, err.Error(), http.StatusBadGateway)
			return
		}
		f.known[form.Get("Action")] = answer
	}
	w.Header().Set("Content-Type", "text/xml;charset=UTF-8")
	_, _ = w.Write(answer)
}

func answerTo(req *http.Request) ([]byte, error) {
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err == nil && resp.StatusCode != http.StatusOK {
		err = fmt.Errorf("%s: %s", resp.Status, b)
	}
	return b, err
}

// botoMoto compares how long a client waits for pages of Mica with those of moto, the simulation of AWS that tests use.
func botoMoto(ctx context.Context, _ bool) (ours, baseline float64, err error) {
	if err := hasPython(ctx, "moto.server"); err != nil {
		return 0, 0, err
	}
	err = withBoto(ctx, func(mica *botoSide) error {
		moto, end, err := startMoto(ctx)
		if err != nil {
			return err
		}
		defer end()
		side := func(s *botoSide, times int) func() (time.Duration, error) {
			return func() (time.Duration, error) { return s.ask(ctx, "answer", times, botoPage) }
		}
		ours, baseline, err = turns(2, side(mica, 5), side(moto, 1))
		ours, baseline = 1/ours, 1/baseline
		return err
	})
	return ours, baseline, err
}

// startMoto starts moto's server with as many instances as Mica has.
func startMoto(ctx context.Context) (_ *botoSide, end func(), err error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, nil, err
	}
	address := l.Addr().String()
	l.Close()
	_, port, _ := net.SplitHostPort(address)
	cmd := exec.CommandContext(ctx, "python3", "-m", "moto.server", "-H", "127.0.0.1", "-p", port)
	if err := cmd.Start(); err != nil {
		return nil, nil, err
	}
	end = func() { _ = cmd.Process.Kill(); _ = cmd.Wait() }
	defer func() {
		if err != nil {
			end()
		}
	}()
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(100 * time.Millisecond) {
		if conn, err := net.Dial("tcp", address); err == nil {
			conn.Close()
			break
		} else if time.Now().After(deadline) {
			return nil, nil, fmt.Errorf("moto is not there after a minute: %w", err)
		}
	}
	s := &botoSide{endpoint: "http://" + address}
	if s.image, err = s.client(ctx, "image", 1, 1); err != nil {
		return nil, nil, err
	}
	_, err = s.ask(ctx, "launch", botoInstances-1, 1) // and one before it measures: its pages are of reservations
	return s, end, err
}
