package e2e

import (
	"fmt"
	"io"
	"math"
	"net"
	"strconv"
	"testing"
	"time"

	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// TestDataTransferIsCharged downloads 100 MiB from a student's guest. A firewall change and a crash neither lose nor repeat a part.
//
//testrun:covers controlplane/compute/dispatch controlplane/tenancy/billing
func TestDataTransferIsCharged(t *testing.T) {
	testkit.Long(t, testkit.GroupGuests)
	const partMiB, totalGiB, price = 25, 100.0 / 1024, 0.09
	m, began := real(t), time.Now().UTC()
	m.CLI("price", "set", fmt.Sprint("transfer:internet-out=", price))

	student := m.NewAccount("student")
	group := student.Group("download", TCP(2323))
	id := student.Run("--image-id", m.ImportTiny(), "--instance-type", "t3.nano", "--security-group-ids", group,
		"--user-data", UserData("nc -ll -p 2323 -e /bin/sh &\n"))
	student.sh(t, id, "true")
	address := student.Guest(id).PublicIP

	shell, err := net.DialTimeout("tcp", address+":2323", patience)
	require.NoError(t, err)
	defer shell.Close()
	download := func() {
		require.NoError(t, shell.SetDeadline(time.Now().Add(patience)))
		fmt.Fprintf(shell, "dd if=/dev/zero bs=1M count=%d 2>/dev/null\n", partMiB)
		_, err := io.CopyN(io.Discard, shell, partMiB<<20)
		require.NoError(t, err)
	}

	download()
	student.awaitTransferOut(partMiB / 2 / 1024.0)

	// A new subnet replaces the table that holds the counters.
	download()
	student.must("CreateSubnet", "VpcId", student.Guest(id).VPC, "CidrBlock", "172.31.200.0/24", "AvailabilityZone", Region+"b")
	student.MustAWS(nil, "ec2", "authorize-security-group-ingress", "--group-id", group, "--ip-permissions", TCP(7))
	testkit.Wait(t, patience, "the new rule to apply", func() bool { return Reachable(address, 7) })
	download()

	m.Kill()
	download()
	m.Up()

	near := func(what string, got, want float64) {
		t.Logf("%s: %.6f for %.6f", what, got, want)
		if math.Abs(got/want-1) > 0.05 {
			t.Errorf("%s is off by more than 5%%", what)
		}
	}
	quantity, cost := student.awaitTransferOut(totalGiB)
	near("the quantity", quantity, totalGiB)
	near("the cost", cost, totalGiB*price)

	student.followGuide("budgets.md", "Set a budget for data transfer", "account="+student.Keys.Account)
	spent, err := strconv.ParseFloat(student.MustAWS(nil, "budgets", "describe-budget", "--account-id", student.Keys.Account,
		"--budget-name", "downloads", "--query", "Budget.CalculatedSpend.ActualSpend.Amount", "--output", "text"), 64)
	require.NoError(t, err)
	if time.Now().UTC().Month() == began.Month() { // the budget is monthly
		near("the budget's usage", spent, totalGiB)
	}
}

// awaitTransferOut waits until Cost Explorer shows at least some GiB to the internet, and returns their quantity and cost.
func (m *Mica) awaitTransferOut(least float64) (quantity, cost float64) {
	m.t.Helper()
	day := func(offset int) string { return time.Now().UTC().AddDate(0, 0, offset).Format(time.DateOnly) }
	const sum = "sum(ResultsByTime[].Total.%s.to_number(Amount))"

	testkit.Wait(m.t, patience, fmt.Sprint(least, " GB in Cost Explorer"), func() bool {
		m.MustAWS(&[]*float64{&quantity, &cost}, "ce", "get-cost-and-usage", "--time-period", "Start="+day(-1)+",End="+day(1),
			"--granularity", "DAILY", "--metrics", "UsageQuantity", "UnblendedCost",
			"--filter", `{"Dimensions":{"Key":"USAGE_TYPE","Values":["DataTransfer-Out-Bytes"]}}`,
			"--query", fmt.Sprintf("["+sum+","+sum+"]", "UsageQuantity", "UnblendedCost"))
		return quantity >= least
	})
	return quantity, cost
}
