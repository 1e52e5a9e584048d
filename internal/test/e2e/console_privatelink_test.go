package e2e

import (
	"testing"

	"github.com/micacloud/mica/internal/test/testkit"
)

func TestConsolePrivateLink(t *testing.T) {
	testkit.Long(t, testkit.GroupConsole)
	o := newOwner(t, Start(t, Options{Sim: true}))
	o.m.Python(balanced + `balancer("net", Type="network")`)
	o.open("PrivateLink")
	o.Click("Create endpoint service…")
	o.Submit("Name", "shop")
	o.Sees("com.amazonaws.vpce.")
	o.Click("Create endpoint…")
	o.selectAllSubnets()
	o.Submit()
	o.Sees("pendingAcceptance")
	o.Click("Accept")
	o.until("the endpoint to be accepted", `() => !document.body.innerText.includes("pendingAcceptance")`)
	o.Inspect("PrivateLink")
}
