package e2e

import (
	"net"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestBudgetSurvivesACrash uses up a budget while the mail server is away, and kills Mica. The block and the mail remain.
//
//testrun:covers controlplane/services/budgets controlplane/tenancy/billing
func TestBudgetSurvivesACrash(t *testing.T) {
	testkit.Long(t, testkit.GroupClients)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer l.Close()
	b := &inbox{away: true}
	go b.serveMail(l)
	m := Start(t, Options{Sim: true, Flags: []string{"--smtp", "smtp://" + l.Addr().String(), "--smtp-from", "mica@mail.test"}})
	user, launch := m.NewAccount("team"), `ImageId="`+m.ImportTiny()+`", InstanceType="t3.nano", MinCount=1, MaxCount=1`
	m.CLI("budget", "set", "team", "0.00000001", "--period", "term", "--notify", "operator@mail.test")
	user.Python(`ec2.run_instances(` + launch + `)`)
	testkit.Wait(t, 3*time.Minute, "the loop to block the account", func() bool { return strings.Contains(m.CLI("budget", "list"), "blocked") })

	m.Kill()
	b.with(func() { b.away = false })
	m.Up()
	b.wait(t, `^<operator@mail.test> Budget alert: operator-budget in team .*instances were stopped`)
	user.Python(`ec2.get_waiter("instance_stopped").wait(WaiterConfig={"Delay": 1})
fails("BudgetExceeded", ec2.run_instances, ` + launch + `)`)
	m.CLI("budget", "set", "team", "5", "--notify=")
	user.Python(`ec2.run_instances(` + launch + `)`)
	if got := m.CLI("budget", "list", "--json"); strings.Contains(got, "mail.test") || !strings.Contains(got, `"term"`) {
		t.Errorf("the budget should keep its period and lose its recipient: %s", got)
	}
}
