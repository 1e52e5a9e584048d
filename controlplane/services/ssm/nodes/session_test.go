package nodes_test

import (
	"bytes"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/coder/websocket"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/services/ssm/document"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

// serveSessions starts the API's front, and a stand-in for the metadata service on loopback. It returns the front's URL.
func (f *fleet) serveSessions() string {
	id, streams := f.launch("a"), new(guestexec.Streams)
	f.program("id", "true")
	f.program("su", `[ $# = 2 ] && PS1='ready> ' exec sh -i; exec sh -c "$4"`)
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if streams.Accept(w, r, "i-other") || !streams.Accept(w, r, id) {
			f.t.Error("a stream's token must work for its own instance only")
		}
	}))
	f.t.Cleanup(host.Close)
	f.Env.GuestStream = func(ctx context.Context, _ string, c *agentpb.GuestExec) (io.ReadWriteCloser, error) {
		return streams.Open(ctx, f.agent(id), id, string(c.Script), netip.MustParseAddrPort(host.Listener.Addr().String()))
	}
	return servicetest.New(f.t, func(_ *services.Config, front *server.Config) {
		front.Session = func(ctx context.Context, id string) (io.ReadWriteCloser, error) {
			return f.Env.OpenSession(ctx, f.DB, id)
		}
	}, func(store.DB) store.DB { return f.DB }).URL
}

func TestASessionTokenWorksOnce(t *testing.T) {
	f := newFleet(t)
	front := f.serveSessions()
	opens := func(session servicetest.Answer, token string) bool {
		ws, _, err := websocket.Dial(t.Context(), front+session.Get("StreamUrl"), nil)
		require.NoError(t, err)
		t.Cleanup(func() { _ = ws.CloseNow() })
		_ = ws.Write(t.Context(), websocket.MessageText, fmt.Appendf(nil, `{"TokenValue":%q}`, token))
		_, first, _ := ws.Read(t.Context())
		return bytes.Contains(first, []byte("RequestedClientActions"))
	}
	a, b := f.Do(`StartSession {"Target":"$i"}`), f.Do(`StartSession {"Target":"$i"}`)
	got := []bool{opens(a, b.Get("TokenValue")), opens(a, a.Get("TokenValue")), opens(a, a.Get("TokenValue")), opens(a, "")}
	f.ahead = 6 * time.Minute
	f.loop("ssm-sessions")
	if got = append(got, opens(b, b.Get("TokenValue"))); !slices.Equal(got, []bool{false, true, false, false, false}) {
		t.Errorf("a wrong, right, used, empty and expired token open the session: %v", got)
	}
	f.Do(`DescribeSessions {"State":"Active"}`).Want("Sessions.#", "1").Want("Sessions.0.Status", "Connected")
}

//testrun:covers controlplane/services/ssm internal/aws/datachannel
func TestSessionsWithAmazonsPlugin(t *testing.T) {
	testkit.Long(t, testkit.GroupDebian)
	plugin, f := testkit.SessionPlugin(t), newFleet(t)
	front := f.serveSessions()
	start := func(name, parameters string) *testkit.Interactive {
		s := f.Do(`StartSession {"Target":"$i","DocumentName":%q,"Parameters":{%s}}`, name, parameters)
		response := fmt.Sprintf(`{"SessionId":%q,"TokenValue":%q,"StreamUrl":%q}`, s.Get("SessionId"), s.Get("TokenValue"), "ws"+front[4:]+s.Get("StreamUrl"))
		cmd := exec.Command(plugin, response, servicetest.Region, "StartSession", "", `{"Target":"i"}`, front)
		if name == document.DefaultSession { // with a terminal, whose path is in ~/client
			cmd = exec.Command("script", "-qfc", "tty >~/client; exec "+strings.Join(kit.Map(cmd.Args, guestexec.Quote), " "), "/dev/null")
		}
		cmd.Env = []string{"HOME=" + f.dir, "TMPDIR=" + f.dir, "AWS_EC2_METADATA_DISABLED=true"}
		return testkit.Interact(t, cmd)
	}
	start("AWS-StartInteractiveCommand", `"command":["seq 5000; tty"]`).Expect(`(?s)\n1\r\n.*\n5000\r\n/dev/pts/\d.*Exiting session`)

	echo := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		_, _ = w.Write(bytes.Repeat(body, 20))
	}))
	defer echo.Close()
	port := fmt.Sprintf(`"portNumber":["%d"]`, echo.Listener.Addr().(*net.TCPAddr).Port)
	proxy := start("AWS-StartSSHSession", port)
	proxy.Type("GET / HTTP/1.0\r\n\r\n")
	proxy.Expect(`(?s)200 OK.*Exiting session`)

	forward := start("AWS-StartPortForwardingSessionToRemoteHost", port+`,"host":["127.0.0.1"]`)
	local := "localhost:" + forward.Expect(`Port (\d+) opened`)[1]
	var clients sync.WaitGroup
	for range 4 {
		clients.Go(func() {
			sent := strings.Repeat(rand.Text(), 10_000)
			response, err := (&http.Client{Timeout: patience}).Post("http://"+local, "", strings.NewReader(sent))
			if err != nil {
				t.Error(err)
				return
			}
			defer response.Body.Close()
			if got, err := io.ReadAll(response.Body); string(got) != strings.Repeat(sent, 20) {
				t.Errorf("got %d bytes that differ from the server's, %v", len(got), err)
			}
		})
	}
	clients.Wait()
	echo.Close()
	start("AWS-StartSSHSession", port).Expect("the guest cannot connect to port")

	shell := start(document.DefaultSession, "")
	shell.Expect("ready> ")
	shell.Type("trap 'echo yes >~/hangup; exit' HUP EXIT; stty -F $(cat ~/client) rows 31 cols 97\n")
	shell.Type(`until [ "$(stty size)" = '31 97' ]; do sleep 0.1; done; echo $((6*7))` + "\n")
	shell.Expect(`42\r`)
	f.Do(`iam:DetachRolePolicy $core`)
	shell.Expect("ssm:UpdateInstanceInformation")
	forward.Expect("ssm:UpdateInstanceInformation")
	testkit.Wait(t, patience, "the shell to end", func() bool { return f.read("hangup") != "" })
}
