package iam_test

import (
	"errors"
	"net/url"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// Trust belongs to a user and not to a name: in a trust policy of another account, in a key policy and in a grant.
func TestTrustFollowsTheUser(t *testing.T) {
	for _, rows := range []string{"new", "of an old release"} {
		t.Run(rows, func(t *testing.T) {
			c := newCloud(t)
			const amy, role = myARN + "user/amy", "arn:aws:iam::" + other + ":role/r"
			c.user("amy", allow("sts:AssumeRole"))
			id := member(c.do("iam:GetUser", args{"UserName": "amy"}), "UserId")
			c.as(other, "root").do("iam:CreateRole", args{"RoleName": "r", "AssumeRolePolicyDocument": trusting(amy)})
			byPolicy := member(c.do("kms:CreateKey", args{"Policy": keyPolicy(me, amy)}), "KeyId")
			byGrant := member(c.do("kms:CreateKey", nil), "KeyId")
			grant := member(c.do("kms:CreateGrant", args{"KeyId": byGrant, "GranteePrincipal": amy, "Operations": []string{"DescribeKey"}}), "GrantId")
			if rows != "new" {
				err := c.update(func(call *action.Call) error {
					r := *store.IdentitiesByName.First(call, store.IAMName(other, "role", "r"))
					k, g := *store.KMSKeys.Get(call, byPolicy), *store.KMSGrants.Get(call, grant)
					r.Role.Trust, k.Policy, g.Grantee = strings.ReplaceAll(trusting(amy), "/", `\/`), keyPolicy(me, amy), amy
					return errors.Join(store.Identities.Put(call.Tx, &r), store.KMSKeys.Put(call.Tx, &k), store.KMSGrants.Put(call.Tx, &g))
				})
				require.NoError(t, err)
			}
			uses := func(user, stsCode, kmsCode string) {
				t.Helper()
				c.as(me, user).want(stsCode, "sts:AssumeRole", args{"RoleArn": role, "RoleSessionName": "s1"})
				c.as(me, user).want(kmsCode, "kms:DescribeKey", args{"KeyId": byPolicy})
				c.as(me, user).want(kmsCode, "kms:DescribeKey", args{"KeyId": byGrant})
			}
			shows := func(principal string) {
				t.Helper()
				trust, _ := url.QueryUnescape(member(c.as(other, "root").do("iam:GetRole", args{"RoleName": "r"}), "AssumeRolePolicyDocument"))
				policy, grants := c.do("kms:GetKeyPolicy", args{"KeyId": byPolicy}), c.do("kms:ListGrants", args{"KeyId": byGrant})
				if trust != trusting(principal) || !strings.Contains(policy, toJSON(keyPolicy(me, principal))) || member(grants, "GranteePrincipal") != principal {
					t.Errorf("want %s in %s, %s and %s", principal, trust, policy, grants)
				}
			}
			uses("amy", "", "")
			c.do("iam:UpdateUser", args{"UserName": "amy", "NewUserName": "ann", "NewPath": "/ops/"})
			c.user("amy", allow("sts:AssumeRole"))
			uses("ann", "", "")
			uses("amy", "AccessDenied", denied)
			shows(myARN + "user/ops/ann")
			c.do("iam:DeleteUserPolicy", args{"UserName": "ann", "PolicyName": "own"})
			c.do("iam:DeleteUser", args{"UserName": "ann"})
			c.user("ann", allow("sts:AssumeRole"))
			c.do("iam:UpdateUser", args{"UserName": "ann", "NewPath": "/ops/"})
			uses("ann", "AccessDenied", denied)
			shows(id)
		})
	}
}

func TestDeletedRoleLeavesItsID(t *testing.T) {
	c := newCloud(t)
	const session = "arn:aws:sts::" + me + ":assumed-role/r/s1"
	id := member(c.do("iam:CreateRole", args{"RoleName": "r", "AssumeRolePolicyDocument": trust}), "RoleId")
	key := member(c.do("kms:CreateKey", nil), "KeyId")
	err := c.update(func(call *action.Call) error { // as an old release stored it
		k := *store.KMSKeys.Get(call, key)
		k.Policy = keyPolicy(myARN+"role/r", session)
		return store.KMSKeys.Put(call.Tx, &k)
	})
	require.NoError(t, err)
	c.do("iam:DeleteRole", args{"RoleName": "r"})
	c.do("iam:CreateRole", args{"RoleName": "r", "AssumeRolePolicyDocument": trust})
	if got := c.do("kms:GetKeyPolicy", args{"KeyId": key}); !strings.Contains(got, toJSON(keyPolicy(id, id+":s1"))) {
		t.Errorf("the policy is %s", got)
	}
}

func TestPrincipalsMustExist(t *testing.T) {
	c := newCloud(t)
	c.user("amy")
	c.do("iam:CreateRole", args{"RoleName": "r", "AssumeRolePolicyDocument": trust})
	key := member(c.do("kms:CreateKey", nil), "KeyId")
	for principal, exists := range map[string]bool{
		myARN + "user/amy": true, myARN + "role/r": true, "arn:aws:sts::" + me + ":assumed-role/r/s1": true,
		"*": true, "123456789012": true, "arn:aws:iam::123456789012:root": true,
		myARN + "role/aws-service-role/autoscaling.amazonaws.com/AWSServiceRoleForAutoScaling": true,
		myARN + "user/bob": false, myARN + "user/ops/amy": false, myARN + "role/amy": false, "arn:aws:iam::123456789012:role/r": false,
		"arn:aws:sts::" + me + ":assumed-role/none/s1": false, "AIDAAAAAAAAAAAAAAAAAA": false,
	} {
		iamCode, kmsCode := "MalformedPolicyDocument", "MalformedPolicyDocumentException"
		if exists {
			iamCode, kmsCode = "", ""
		} else {
			c.want(iamCode, "iam:CreateRole", args{"RoleName": "new", "AssumeRolePolicyDocument": trusting(principal)})
			c.want("InvalidArnException", "kms:CreateGrant", args{"KeyId": key, "GranteePrincipal": principal, "Operations": []string{"Decrypt"}})
		}
		for _, answer := range []string{
			c.want(iamCode, "iam:UpdateAssumeRolePolicy", args{"RoleName": "r", "PolicyDocument": trusting(principal)}),
			c.want(kmsCode, "kms:PutKeyPolicy", args{"KeyId": key, "Policy": keyPolicy(me, principal)}),
		} {
			if !exists && !strings.Contains(answer, "Invalid principal in policy") {
				t.Errorf("%s: %s", principal, answer)
			}
		}
	}
	for _, principal := range []any{nil, args{}, args{"AWS": []string{}}, args{"Service": "ec2"}, args{"CanonicalUser": "abc"}} {
		statement := args{"Effect": "Allow", "Action": "sts:AssumeRole"}
		if principal != nil {
			statement["Principal"] = principal
		}
		c.want("MalformedPolicyDocument", "iam:UpdateAssumeRolePolicy", args{"RoleName": "r", "PolicyDocument": document(statement)})
	}
}

func TestKeyPolicyCannotLockItsAuthorOut(t *testing.T) {
	c := newCloud(t)
	amy, bob := c.user("amy", allow("kms:*")), c.user("bob", allow("kms:CreateKey"))
	const locked = "MalformedPolicyDocumentException"
	deny := args{"Effect": "Deny", "Action": "kms:PutKeyPolicy", "Resource": "*", "Principal": "*"}
	for _, test := range []struct {
		as           cloud
		policy, code string
	}{
		{amy, keyPolicy(me), ""}, {amy, keyPolicy(myARN + "user/amy"), ""}, {amy, keyPolicy(myARN + "user/bob"), locked},
		{amy, document(args{"Effect": "Allow", "Action": "kms:*", "Resource": "*", "Principal": "*"}, deny), locked},
		{c, keyPolicy(me), ""}, {c, keyPolicy(myARN + "user/bob"), locked},
	} {
		key := member(c.do("kms:CreateKey", nil), "KeyId")
		test.as.want(test.code, "kms:CreateKey", args{"Policy": test.policy})
		test.as.want(test.code, "kms:PutKeyPolicy", args{"KeyId": key, "Policy": test.policy})
		test.as.do("kms:CreateKey", args{"Policy": test.policy, "BypassPolicyLockoutSafetyCheck": true})
		test.as.do("kms:PutKeyPolicy", args{"KeyId": key, "Policy": test.policy, "BypassPolicyLockoutSafetyCheck": true})
		c.do("kms:PutKeyPolicy", args{"KeyId": key, "Policy": keyPolicy(me)}) // the root can repair it
	}
	bob.do("kms:CreateKey", nil)
	bob.want(locked, "kms:CreateKey", args{"Policy": keyPolicy(me)})
}
