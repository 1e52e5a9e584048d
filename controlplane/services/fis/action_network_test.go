package fis_test

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

const addEntry = `ec2:CreateNetworkAclEntry {"NetworkAclId":"$acl","RuleNumber":%d,"Egress":%t,"Protocol":"-1","RuleAction":%q,%q:%q}`

// allows evaluates an ACL whose rules cover all protocols.
func allows(acl model.NetworkACL, egress bool, address string) bool {
	for _, e := range slices.SortedFunc(slices.Values(acl.Entries), func(x, y model.ACLEntry) int { return x.Number - y.Number }) {
		if e.Egress == egress && cmp.Or(e.CIDR, e.IPv6CIDR).Contains(netip.MustParseAddr(address)) {
			return e.Allow
		}
	}
	return false
}

func TestScopes(t *testing.T) {
	const otherZone, inVPC, denied, office, internet, ipv6 = "10.0.2.5", "10.0.3.5", "10.0.9.5", "192.88.99.5", "198.51.100.5", "2001:db8::5"
	for scope, want := range map[string][]string{
		`"all"`:               {},
		`"availability-zone"`: {inVPC, office, internet, ipv6},
		`"vpc"`:               {otherZone, inVPC},
		`"prefix-list","prefixListIdentifier":"office"`: {otherZone, inVPC, internet, ipv6},
	} {
		scenario(t, scope, func(c *cloud) {
			c.Do(`ec2:CreateManagedPrefixList {"PrefixListName":"office","AddressFamily":"IPv4","MaxEntries":1,"Entry":[{"Cidr":"192.88.99.0/24"}]}`)
			for _, egress := range []bool{false, true} {
				c.Do(addEntry, 100, egress, "allow", "CidrBlock", "0.0.0.0/0")
				c.Do(addEntry, 101, egress, "allow", "Ipv6CidrBlock", "::/0")
				c.Do(addEntry, 1, egress, "deny", "CidrBlock", "10.0.9.0/24")
			}
			before := c.acls()
			c.run(oneSubnet, strings.Replace(cutSubnet, `"all"`, scope, 1))
			for _, egress := range []bool{false, true} {
				blocked := func(address string) bool { return !allows(c.aclOf("subnet"), egress, address) }
				c.equal("the allowed addresses", slices.DeleteFunc([]string{otherZone, inVPC, denied, office, internet, ipv6}, blocked), want)
			}
			c.after(5 * time.Minute)
			c.want("completed", "")
			c.equal("the ACLs", c.acls(), before)
		})
	}
}

func TestChangesDuringADisruption(t *testing.T) {
	during := func(name string, wantACLs int, change, check func(c *cloud)) {
		scenario(t, name, func(c *cloud) {
			c.run(oneSubnet, cutSubnet)
			id := c.Vars["id"]
			c.Vars["blocking"] = c.aclOf("subnet").ID
			c.after(time.Minute)
			change(c)
			c.after(4 * time.Minute)
			c.after(time.Minute) // a second experiment ends later
			c.Vars["id"] = id
			c.want("completed", "")
			c.equal("the number of ACLs", len(c.acls()), wantACLs)
			check(c)
		})
	}
	restored := func(c *cloud) { c.equal("the subnet's ACL", c.aclOf("subnet").ID, c.Vars["acl"]) }
	during("a second experiment", 2, func(c *cloud) {
		first := c.Vars["id"]
		c.start()
		c.want("failed", "already disrupted by the action cut of the experiment "+first)
		c.equal("the subnet's ACL", c.aclOf("subnet").ID, c.Vars["blocking"])
	}, restored)
	during("the original ACL is edited", 2, func(c *cloud) {
		c.Do(addEntry, 1, false, "allow", "CidrBlock", "192.88.99.0/24")
		c.Refused("DependencyViolation: experiment", `ec2:DeleteNetworkAcl {"NetworkAclId":"$acl"}`)
	}, func(c *cloud) { c.equal("the new rule applies", allows(c.aclOf("subnet"), false, "192.88.99.1"), true) })
	during("the user chooses another ACL", 2, func(c *cloud) { c.associate("subnet", c.aclOf("far").ID) },
		func(c *cloud) { c.equal("the subnet has the default ACL", c.aclOf("subnet").Default, true) })
	during("the user undoes the fault", 2, func(c *cloud) {
		c.associate("subnet", c.Vars["acl"])
		c.Do(`ec2:DeleteNetworkAcl {"NetworkAclId":"$blocking"}`)
	}, restored)
	during("the blocking ACL is reused", 3, func(c *cloud) {
		c.associate("far", c.Vars["blocking"])
		c.run(strings.Replace(oneSubnet, "$subnet", "$far", 1), cutSubnet)
	}, func(c *cloud) { restored(c); c.equal("the other subnet's ACL", c.aclOf("far").ID, c.Vars["blocking"]) })
	during("the subnet is deleted", 1, func(c *cloud) {
		c.Do(`ec2:DeleteSubnet {"SubnetId":"$subnet"}`)
		c.Do(`ec2:DeleteNetworkAcl {"NetworkAclId":"$acl"}`)
	}, func(*cloud) {})
}
