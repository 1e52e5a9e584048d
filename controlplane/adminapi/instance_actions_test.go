package adminapi

import (
	"net/http"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/compute/lifecycle"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
)

func TestTheOperatorEndsInstancesOfASuspendedAccount(t *testing.T) {
	c := servicetest.NewCaller(t, "ec2")
	launch := func(protected bool) string {
		const request = `RunInstances {"ImageId": %q, "InstanceType": "t3.nano", "MinCount": 1, "MaxCount": 1, "DisableApiTermination": %t}`
		return c.Do(request, servicetest.Image, protected).Get("Instances.0.InstanceId")
	}
	plain, protected := launch(false), launch(true)
	c.Update(func(tx *store.Tx) error {
		running := lifecycle.BootReport{Instance: plain, Epoch: 1, Phase: model.PhaseRunning}
		if err := lifecycle.ReportBoot(tx, "host-1", running); err != nil {
			return err
		}

		a := model.Account{ID: servicetest.Account, Name: "team"}
		a.Suspension.Since = tx.Now()
		return store.Accounts.Put(tx, &a)
	})

	call := bench(t, &API{DB: c.DB, Services: c.Env})
	for _, s := range []struct{ instance, verb, refusal string }{
		{plain, "reboot", "suspended"},
		{plain, "stop", ""},
		{plain, "start", "suspended"},
		{plain, "terminate", ""},
		{protected, "terminate", "disableApiTermination"},
	} {
		status, body := call("POST", "/v1/instances/"+s.instance+"/"+s.verb, `{}`)
		if (status == http.StatusOK) != (s.refusal == "") || !strings.Contains(body, s.refusal) {
			t.Errorf("%s: got %d %s, want the refusal %q", s.verb, status, body, s.refusal)
		}
	}

	if i := store.Instances.Get(c.DB.Stale(), plain); i.Effective() != model.WantTerminated {
		t.Errorf("the instance should be %s", i.Effective())
	}
	c.Refused("Blocked", `TerminateInstances {"InstanceId": [%q]}`, protected)
}
