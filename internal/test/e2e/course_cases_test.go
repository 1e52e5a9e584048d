package e2e

import (
	"fmt"
)

// courseCase has the expected results of one step. Messages are substrings, and views are regular expressions.
type courseCase struct {
	unsolved       string    // the message before the step
	before, after  []mistake // made before and after following the instructions
	withoutGuest   string    // the message that remains on a simulated host
	view, realView string
}

// mistake is a wrong solution. guest runs in the instance first, and do and undo run on the student's computer.
type mistake struct{ guest, do, want, undo string }

// swapped is a mistake that the same command undoes with another word in place of %s.
func swapped(command, wrong, right, want string) mistake {
	return mistake{do: fmt.Sprintf(command, wrong), want: want, undo: fmt.Sprintf(command, right)}
}

var closedPort80 = swapped(`aws ec2 %s-security-group-ingress --group-id $group --protocol tcp --port 80 --cidr 0.0.0.0/0`,
	"revoke", "authorize", "No security group rule allows")

func wrongACLRule(rule, settings, want string) mistake {
	return mistake{
		do: "aws ec2 create-network-acl-entry --network-acl-id $acl " + rule + " " + settings, want: want,
		undo: "aws ec2 delete-network-acl-entry --network-acl-id $acl " + rule,
	}
}

func earlySnapshot(guest, want string) mistake {
	return mistake{
		guest: guest, do: `early=$(aws ec2 create-snapshot --volume-id $volume --query SnapshotId --output text)`, want: want,
		undo: `aws ec2 delete-snapshot --snapshot-id $early`,
	}
}

const retarget = `aws fis update-experiment-template --id $template --targets '{"one": {"resourceType": "aws:ec2:instance", `

// wrongStack is a stack that has only a VPC.
func wrongStack(command, cidr, want string) mistake {
	return mistake{
		do: "aws cloudformation " + command + ` --stack-name site \
			--template-body 'Resources: {Network: {Type: "AWS::EC2::VPC", Properties: {CidrBlock: ` + cidr + `}}}'`,
		want: want, undo: deleteSite,
	}
}

const deleteSite = `aws cloudformation delete-stack --stack-name site; aws cloudformation wait stack-delete-complete --stack-name site`

// moveSite changes the stack's range without waiting for the result.
func moveSite(cidr string) string {
	return `aws cloudformation create-change-set --stack-name site --change-set-name again --use-previous-template \
			--parameters ParameterKey=Range,ParameterValue=` + cidr + `
		aws cloudformation execute-change-set --stack-name site --change-set-name again`
}

var courseCases = map[string]courseCase{
	"first-instance/launch": {unsolved: "no instance named first", view: "Boot 1 of i-", realView: `vcpu.*vol-\w+\.qcow2`, after: []mistake{
		swapped(`aws ec2 create-tags --resources $instance --tags Key=Name,Value=%s`, "frist", "first", "no instance named first"),
	}},
	"first-instance/connect": {unsolved: "TCP port 22. Add a rule to sg-", realView: "dpt:22", before: []mistake{
		swapped(`aws ec2 %s-security-group-ingress --group-id $group --protocol tcp --port 0-65535 --cidr 0.0.0.0/0`,
			"authorize", "revoke", "so is port 23"),
	}},
	"first-instance/restart": {unsolved: "has run since its launch", view: "Boot 2 of", realView: "backingStore", before: []mistake{
		{do: `aws ec2 stop-instances --instance-ids $instance`, want: "is stopp"},
	}},

	"metadata/identity": {unsolved: "does not show", withoutGuest: "does not show", realView: "link/ether", before: []mistake{
		{guest: `cloud-init query v1.instance_id | sudo tee /dev/ttyS0`, want: "does not show"},
	}},
	"metadata/role": {unsolved: "no instance profile", view: "last used +never", after: []mistake{
		swapped(`aws iam %s-role-policy --role-name reader --policy-arn arn:aws:iam::aws:policy/AdministratorAccess`,
			"attach", "detach", "can terminate"),
		swapped(`aws iam %s-role-policy --role-name reader --policy-arn arn:aws:iam::aws:policy/AmazonEC2ReadOnlyAccess`,
			"detach", "attach", "cannot describe"),
	}},
	"metadata/credentials": {unsolved: "No request", withoutGuest: "No request", realView: "for ec2", before: []mistake{
		{guest: `imds latest/meta-data/iam/security-credentials/reader`, do: `aws ec2 describe-instances`, want: "No request"},
	}},

	"vpc/network": {unsolved: "no VPC named course", view: `10.42.1.0/24 +0`, before: []mistake{{
		do:   `aws ec2 create-vpc --cidr-block 10.9.0.0/16 --tag-specifications 'ResourceType=vpc,Tags=[{Key=Name,Value=course}]'`,
		want: "has no subnet",
	}}},
	"vpc/server": {unsolved: "no instance named web", realView: "inet 10.42.1.1/", after: []mistake{closedPort80}},
	"vpc/gateway": {unsolved: "No internet gateway", realView: "(?s)default.*DNAT", after: []mistake{
		swapped(`aws ec2 %s --route-table-id $table --destination-cidr-block 0.0.0.0/0`,
			"delete-route", "create-route --gateway-id $gateway", "no route"),
	}},

	"firewalls/stateful": {unsolved: "still has an outbound rule", realView: "dpt:80", after: []mistake{closedPort80}},
	"firewalls/stateless": {unsolved: "default network ACL", realView: `Chain acl-\w+-out`, after: []mistake{
		wrongACLRule("--ingress --rule-number 1", "--rule-action deny --protocol -1 --cidr-block 0.0.0.0/0", "drops requests"),
		wrongACLRule("--egress --rule-number 1", "--rule-action allow --protocol -1 --cidr-block 0.0.0.0/0", "still leave"),
	}},
	"firewalls/replies": {unsolved: "drops the reply", realView: "1024:65535", before: []mistake{
		wrongACLRule("--egress --rule-number 1", "--rule-action allow --protocol tcp --port-range From=80,To=80 --cidr-block 0.0.0.0/0",
			"client's port 49152"),
	}},
	"firewalls/deny": {unsolved: "still arrive", realView: "203.0.113.0/24", before: []mistake{
		wrongACLRule("--ingress --rule-number 110", "--rule-action deny --protocol -1 --cidr-block 203.0.113.0/24", "lower number"),
		wrongACLRule("--ingress --rule-number 90", "--rule-action deny --protocol -1 --cidr-block 0.0.0.0/0", "drops requests"),
	}},

	"snapshots/volume": {unsolved: "no volume named data", realView: "vdf", before: []mistake{{
		do: `loose=$(aws ec2 create-volume --size 1 --availability-zone ${AWS_REGION}b --query VolumeId --output text \
			--tag-specifications 'ResourceType=volume,Tags=[{Key=Name,Value=data}]')`,
		want: "The volume vol-", undo: `aws ec2 delete-volume --volume-id $loose`,
	}}},
	"snapshots/snapshot": {unsolved: "has no snapshot", withoutGuest: "no ext4", view: "completed", before: []mistake{
		earlySnapshot("", "no ext4"),
		earlySnapshot("sudo udevadm wait --timeout 120 /dev/vdb; sudo mkfs.ext4 /dev/vdb", "never mounted"),
	}},
	"snapshots/restore": {unsolved: "No volume was created", realView: "vdg", before: []mistake{{
		do:   `loose=$(aws ec2 create-volume --snapshot-id $snapshot --availability-zone $zone --query VolumeId --output text)`,
		want: "is not attached", undo: `aws ec2 wait volume-available --volume-ids $loose; aws ec2 delete-volume --volume-id $loose`,
	}}},

	"scaling/balancer": {unsolved: "no load balancer", view: "eni-.*available", after: []mistake{closedPort80}},
	"scaling/group": {unsolved: "no Auto Scaling group", view: "(?s) healthy.*Boot 1", after: []mistake{
		swapped(`aws autoscaling %s-load-balancer-target-groups --auto-scaling-group-name shop --target-group-arns $targets`,
			"detach", "attach", "not attached"),
	}},
	"scaling/grow": {unsolved: "minimum size is 1", view: "Launching.*Launching", before: []mistake{
		{do: `aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop --min-size 2`, want: "no target tracking policy"},
	}},

	"faults/template": {unsolved: "no experiment template", view: " healthy", after: []mistake{
		swapped(retarget+`"selectionMode": "%s", "resourceTags": {"aws:autoscaling:groupName": "shop"}}}'`, "ALL", "COUNT(1)", "Limit it"),
		swapped(retarget+`"selectionMode": "COUNT(1)", "resourceTags": {"aws:autoscaling:groupName": "%s"}}}'`, "x", "shop", "the tag"),
		swapped(`aws iam %s-role-policy --role-name experiments \
			--policy-arn arn:aws:iam::aws:policy/service-role/AWSFaultInjectionSimulatorEC2Access`, "detach", "attach", "cannot terminate"),
	}},
	"faults/run": {unsolved: "not started an experiment", view: "Terminating", after: []mistake{{
		do: `aws autoscaling suspend-processes --auto-scaling-group-name shop --scaling-processes Launch
			aws fis start-experiment --experiment-template-id $template`,
		want: "has not launched a replacement",
		undo: `aws autoscaling resume-processes --auto-scaling-group-name shop`,
	}}},

	"bill/read": {unsolved: "needs an answer", view: "BoxUsage:t2.micro"}, // readBill gives the wrong answers
	"bill/budget": {unsolved: "not created a cost budget", view: "Hrs", after: []mistake{
		swapped(`aws budgets %s --account-id $account --budget-name course --notification $warning`,
			"delete-notification", "create-notification --subscribers SubscriptionType=SNS,Address=$topic", "notifies nobody"),
	}},
	"bill/leftovers": {unsolved: "group shop, the load balancer shop.", view: "Hrs", before: []mistake{
		{do: `aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop --min-size 0 --max-size 0`, want: "load balancer"},
	}},

	"stacks/deploy": {unsolved: "no stack named site", view: "Network +CREATE_COMPLETE.*Firewall +CREATE_IN_PROGRESS", before: []mistake{
		wrongStack("create-change-set --change-set-type CREATE --change-set-name new", "10.50.0.0/16", "only a preview"),
		wrongStack("create-stack", "10.0.0.0/8", "ROLLBACK_COMPLETE"),
		wrongStack("create-stack", "10.50.0.0/16", "no resource of the type AWS::EC2::SecurityGroup"),
	}},
	"stacks/preview": {unsolved: "no change set that replaces", view: "site +CREATE_COMPLETE", before: []mistake{{
		do:   `aws cloudformation create-change-set --stack-name site --change-set-name tag --use-previous-template --tags Key=a,Value=b`,
		want: "no change set that replaces",
	}}},
	"stacks/execute": {unsolved: "not executed", view: "CLEANUP_IN_PROGRESS.*Network +DELETE_COMPLETE", after: []mistake{
		{do: moveSite("10.0.0.0/8"), want: "was rolled back", undo: moveSite("10.70.0.0/16")},
	}},
	"stacks/delete": {unsolved: "still exists", view: "site +DELETE_IN_PROGRESS.*Firewall.*Network", before: []mistake{
		swapped(`aws cloudformation update-termination-protection --stack-name site --%s-termination-protection`,
			"enable", "no-enable", "termination protection"),
	}},
}
