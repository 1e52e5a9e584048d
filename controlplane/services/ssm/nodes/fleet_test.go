package nodes_test

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/guest/guestexec"
	"github.com/micacloud/mica/internal/guest/guestexec/guestexectest"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
	"github.com/micacloud/mica/proto/agentpb"
)

const patience = time.Minute

// fleet is a cloud whose guests are folders. The real scripts run in a local sh behind a fake guest agent, and the test
// runs the control loops itself.
type fleet struct {
	*servicetest.Caller
	t     *testing.T
	dir   string
	ahead time.Duration // how far the loops' clock is ahead
	// reply, unless it is nil, replaces what a host replies after a script has run.
	reply func(data []byte) ([]byte, error)
	down  error        // fails each call before it reaches the guest
	host  atomic.Value // of the last call
}

func newFleet(t *testing.T, changes ...func(*services.Config)) *fleet {
	t.Parallel()
	dir, err := os.MkdirTemp("", "ssm") // t.TempDir would fail if a finishing script still writes there
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(dir) })
	f := &fleet{t: t, dir: dir}
	f.Caller = servicetest.NewCaller(t, "ssm", append(changes, func(c *services.Config) { c.Command = f.command })...)
	for _, name := range []string{"systemd-run", "systemctl", "shutdown", "apt-get", "dnf", "useradd", "su"} { // they would change this machine
		f.program(name, "exit 1")
	}
	f.putHost("host-1", model.FeatureGuestExec)
	const trust = `{"Version":"2012-10-17","Statement":{"Effect":"Allow","Action":"sts:AssumeRole","Principal":{"Service":"ec2.amazonaws.com"}}}`
	f.Vars["core"] = `{"RoleName":"managed","PolicyArn":"arn:aws:iam::aws:policy/AmazonSSMManagedInstanceCore"}`
	f.Do(`iam:CreateRole {"RoleName":"managed","AssumeRolePolicyDocument":%q}`, trust)
	f.Do(`iam:AttachRolePolicy $core`)
	f.Do(`iam:CreateInstanceProfile {"InstanceProfileName":"managed"}`)
	f.Do(`iam:AddRoleToInstanceProfile {"InstanceProfileName":"managed","RoleName":"managed"}`)
	return f
}

func (f *fleet) write(name, text string) {
	path := filepath.Join(f.dir, name)
	syscall.ForkLock.RLock() // a parallel test's fork would keep the file open, so that it could not be executed
	defer syscall.ForkLock.RUnlock()
	require.NoError(f.t, errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte(text), 0o700)))
}

func (f *fleet) read(name string) string {
	text, _ := os.ReadFile(filepath.Join(f.dir, name))
	return string(text)
}

func (f *fleet) wantFile(name, want string) {
	f.t.Helper()
	if got := f.read(name); got != want {
		f.t.Errorf("%s has %q, want %q", name, got, want)
	}
}

func (f *fleet) program(name, script string) { f.write("bin/"+name, "#!/bin/sh\n"+script+"\n") }

// agent returns an instance's agent. All guests share the home folder, ~.
func (f *fleet) agent(instance string) guestexec.Agent {
	return guestexectest.Agent("PATH="+f.dir+"/bin:/usr/bin:/bin", "HOME="+f.dir,
		"MICA_COMMAND_DIR="+filepath.Join(f.dir, instance), "MICA_PENDING_PATCHES="+f.dir+"/pending")
}

func (f *fleet) command(ctx context.Context, host string, c *agentpb.Command) (*agentpb.Reply, error) {
	f.host.Store(host)
	if f.down != nil {
		return nil, f.down
	}
	agent, script := f.agent(c.GetGuestExec().InstanceId), string(c.GetGuestExec().Script)
	if script == "" {
		version, err := agent.Version(ctx)
		return &agentpb.Reply{Data: []byte(version)}, err
	}
	data, err := agent.Run(ctx, script)
	if f.reply != nil {
		data, err = f.reply(data)
	}
	return &agentpb.Reply{Data: data}, err
}

func (f *fleet) putHost(id string, features ...string) {
	f.Update(func(tx *store.Tx) error {
		h := *store.Hosts.Get(tx, "host-1")
		h.ID, h.Name, h.Features = id, id, features
		return store.Hosts.Put(tx, &h)
	})
}

// runOn gives an instance a new, running boot.
func (f *fleet) runOn(id, host string) {
	f.Update(func(tx *store.Tx) error {
		i := *store.Instances.Get(tx, id)
		i.Epoch++
		b := &model.Boot{ID: model.BootID(id, i.Epoch), Instance: id, Epoch: i.Epoch, Host: host, Phase: model.PhaseRunning}
		return errors.Join(store.Instances.Put(tx, &i), store.Boots.Put(tx, b))
	})
}

// launch starts an instance with the role and a tag "team", and calls it $i.
func (f *fleet) launch(team string) string {
	id := f.Do(`ec2:RunInstances {"ImageId":%q,"InstanceType":"t3.nano","MinCount":1,"MaxCount":1,"IamInstanceProfile":{"Name":"managed"}}`,
		servicetest.Image).Get("Instances.0.InstanceId")
	f.Vars["i"] = id
	f.Do(`ec2:CreateTags {"ResourceId":["$i"],"Tag":[{"Key":"team","Value":%q}]}`, team)
	f.runOn(id, "host-1")
	f.loop("ssm-ping")
	return id
}

// loop runs a control loop once for each key, and returns the number of keys.
func (f *fleet) loop(name string) int {
	f.t.Helper()
	all := f.Env.Loops()
	l := all[slices.IndexFunc(all, func(l reconcile.Loop) bool { return l.Name == name })]
	keys := slices.Collect(l.Keys(f.DB.Stale()))
	for _, key := range keys {
		if _, err := l.Do(f.t.Context(), f.DB, key, time.Now().Add(f.ahead)); err != nil {
			f.t.Fatal(err)
		}
	}
	return len(keys)
}

func (f *fleet) poll() int { return f.loop("ssm-invocations") }

func (f *fleet) finish() {
	f.t.Helper()
	testkit.Wait(f.t, patience, "the invocations to end", func() bool { return f.poll() == 0 })
}

// send sends a command, and calls it $command.
func (f *fleet) send(members string, args ...any) {
	f.t.Helper()
	f.Vars["command"] = f.Do("SendCommand {"+members+"}", args...).Get("Command.CommandId")
}

const (
	shellOnInstance = `"InstanceIds":["$i"],"DocumentName":"AWS-RunShellScript","Parameters":{"commands":[%q]}`
	shellOnTeam     = `"Targets":[{"Key":"tag:team","Values":["a"]}],"DocumentName":"AWS-RunShellScript","Parameters":{"commands":[%q]}`
	// countAndWait records its run, and waits until the file ~/go exists or the test has ended.
	countAndWait = "echo ran >>~/runs; while [ -e ~/runs ] && [ ! -e ~/go ]; do sleep 0.1; done"
)

func (f *fleet) invocation() servicetest.Answer {
	return f.Do(`GetCommandInvocation {"CommandId":"$command","InstanceId":"$i"}`)
}

func (f *fleet) result() servicetest.Answer {
	f.finish()
	return f.invocation()
}

// begin starts countAndWait, and waits until it runs.
func (f *fleet) begin() {
	f.send(shellOnInstance, countAndWait)
	f.poll()
	testkit.Wait(f.t, patience, "the script to run", func() bool { return f.read("runs") != "" })
}
