package nodes_test

import (
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

// fakeApt has a security update of libssl3 until it is installed, and an ordinary update of tzdata.
const fakeApt = `case "$*" in
*' update') [ ! -e ~/offline ] ;;
*' install '*) for last; do :; done; echo "$last" >~/installed ;;
*)  [ -e ~/installed ] ||
        echo 'Inst libssl3 [3.0.11-1~deb12u1] (3.0.11-1~deb12u2 Debian:12.4/stable, Debian-Security:12/stable-security [amd64])'
    echo 'Inst tzdata [2023c-5] (2023c-5+deb12u1 Debian:12.4/stable [all])' ;;
esac`

func TestPatchingAndInventory(t *testing.T) {
	f := newFleet(t)
	f.launch("a")
	f.program("apt-get", fakeApt)
	f.program("dpkg-query", `printf 'installed tzdata 1 all\nconfig-files gone 1 all\ninstalled libssl3 3 amd64\n'`)
	f.program("shutdown", `echo "$*" >~/rebooted`)
	const patch = `"InstanceIds":["$i"],"DocumentName":"AWS-RunPatchBaseline","Parameters":{"Operation":[%q],"RebootOption":[%q]}`
	for _, step := range []struct{ operation, reboot, count, compliance, installed, rebooted string }{
		{"Scan", "RebootIfNeeded", "MissingCount", "NON_COMPLIANT", "", ""},
		{"Install", "NoReboot", "InstalledPendingRebootCount", "NON_COMPLIANT", "libssl3\n", ""},
		{"Install", "RebootIfNeeded", "InstalledCount", "COMPLIANT", "libssl3\n", "-r +1\n"},
	} {
		f.send(patch, step.operation, step.reboot)
		if step.rebooted != "" {
			f.write(f.awaitShutdown(f.Vars["i"])+"boot", "earlier\n")
		}
		f.result().Want("Status", "Success").Want("StandardErrorContent", "")
		f.Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.0."+step.count, "1")
		f.Do(`DescribeInstancePatches {"InstanceId":"$i"}`).Want("Patches.#", "1").Want("Patches.0.Title", "libssl3:3.0.11-1~deb12u2")
		f.Do(`ListResourceComplianceSummaries {}`).Want("ResourceComplianceSummaryItems.0.Status", step.compliance)
		f.wantFile("installed", step.installed)
		f.wantFile("rebooted", step.rebooted)
	}
	f.write("offline", "")
	f.send(patch, "Scan", "NoReboot")
	f.result().Want("Status", "Failed")
	f.Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.0.Operation", "Install")
	f.Root(servicetest.Operator, servicetest.Region).Do(`DescribeInstancePatchStates {"InstanceIds":["$i"]}`).Want("InstancePatchStates.#", "0")

	for _, status := range []string{"Success", "Failed"} {
		f.send(`"InstanceIds":["$i"],"DocumentName":"AWS-GatherSoftwareInventory"`)
		f.result().Want("Status", status)
		f.Do(`ListInventoryEntries {"InstanceId":"$i","TypeName":"AWS:Application"}`).Want("Entries.#", "2").Want("Entries.0.Name", "libssl3")
		f.program("dpkg-query", `seq -f 'installed p%g 1 all' 7000`)
	}
}

// awaitShutdown waits until an instance's patch script has ended, and returns the step's folder.
func (f *fleet) awaitShutdown(instance string) string {
	dir := instance + "/" + f.Vars["command"] + ".0/"
	testkit.Wait(f.t, patience, "the patch script to end", func() bool { return f.poll() >= 0 && f.read(dir+"result") != "" })
	return dir
}

func TestTheNextInstanceWaitsForAPatchedInstance(t *testing.T) {
	f := newFleet(t)
	all := slices.Sorted(slices.Values([]string{f.launch("a"), f.launch("a"), f.launch("a")}))
	f.program("apt-get", fakeApt)
	f.program("dpkg-query", "echo installed")
	f.program("shutdown", "")
	f.send(`"Targets":[{"Key":"tag:team","Values":["a"]}],"DocumentName":"AWS-RunPatchBaseline","Parameters":{"Operation":["Install"]},
		"MaxConcurrency":"1"`)
	want := func(statuses ...string) {
		t.Helper()
		f.poll()
		for n, status := range statuses {
			f.Vars["i"] = all[n]
			f.invocation().Want("StatusDetails", status)
		}
	}

	const target = `elasticloadbalancing:%sTargets {"TargetGroupArn":"$group","Targets":[{"Id":%q}]}`
	f.putBehindBalancer(all[2])
	want("Delayed", "Pending")
	f.wantFile(all[0]+"/"+f.Vars["command"]+".0/boot", "")
	f.Do(target, "Deregister", all[2])

	dir := f.awaitShutdown(all[0])
	want("InProgress", "Pending")
	f.write(dir+"boot", "earlier\n")
	f.program("systemctl", "echo starting")
	want("InProgress", "Pending")

	f.program("systemctl", "echo running")
	f.Do(target, "Register", all[0])
	want("InProgress", "Pending")
	f.Do(target, "Deregister", all[0])
	want("Success", "InProgress", "Pending")

	longAgo := time.Now().Add(-time.Hour) // the second instance never reboots
	require.NoError(t, os.Chtimes(filepath.Join(f.dir, f.awaitShutdown(all[1]), "reboot"), longAgo, longAgo))
	want("Success", "ExecutionTimedOut", "Terminated")
	f.Do(`DescribeInstancePatchStates {"InstanceIds":[%q]}`, all[1]).Want("InstancePatchStates.#", "0")
}

// putBehindBalancer makes an instance a target of $group, which has not seen it healthy.
func (f *fleet) putBehindBalancer(instance string) {
	subnet := store.SubnetsByAccount.First(f.DB.Stale(), servicetest.Account)
	f.Vars["balancer"] = f.Do(`elasticloadbalancing:CreateLoadBalancer {"Name":"web","Type":"network","Scheme":"internal","Subnets":[%q]}`,
		subnet.ID).Get("LoadBalancers.0.LoadBalancerArn")
	f.Vars["group"] = f.Do(`elasticloadbalancing:CreateTargetGroup {"Name":"web","Protocol":"TCP","Port":80,"VpcId":%q}`,
		subnet.VPC).Get("TargetGroups.0.TargetGroupArn")
	f.Do(`elasticloadbalancing:CreateListener {"LoadBalancerArn":"$balancer","Protocol":"TCP","Port":80,
		"DefaultActions":[{"Type":"forward","TargetGroupArn":"$group"}]}`)
	f.Do(`elasticloadbalancing:RegisterTargets {"TargetGroupArn":"$group","Targets":[{"Id":%q}]}`, instance)
}
