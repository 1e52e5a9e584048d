package iam_test

import (
	"testing"

	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/iam"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/internal/crypto/seal"
)

// TestKeyPolicies checks that a key's policy and grants are evaluated with the caller's policies, for KMS calls and for
// other services' calls that use the key.
func TestKeyPolicies(t *testing.T) {
	c := servicetest.New(t, func(d *services.Config, cfg *server.Config) {
		d.Keys, cfg.Access = seal.New(), new(iam.Access)
	})
	c.Boto(servicetest.Account, `
import boto3, json
from botocore.exceptions import ClientError
iam, kms = boto3.client("iam"), boto3.client("kms")
account = boto3.client("sts").get_caller_identity()["Account"]
def user(name, *actions):
    arn = iam.create_user(UserName=name)["User"]["Arn"]
    if actions:
        iam.put_user_policy(UserName=name, PolicyName="own", PolicyDocument=json.dumps({"Version": "2012-10-17", "Statement": {"Effect": "Allow", "Action": list(actions), "Resource": "*"}}))
    k = iam.create_access_key(UserName=name)["AccessKey"]
    own = dict(aws_access_key_id=k["AccessKeyId"], aws_secret_access_key=k["SecretAccessKey"])
    return arn, boto3.client("kms", **own), boto3.client("ec2", **own)
def refused(call, **q):
    try: call(**q)
    except ClientError as e:
        assert e.response["Error"]["Code"] in ("AccessDeniedException", "UnauthorizedOperation"), e
        return
    raise Exception("%s is allowed" % q)
amy, as_amy, amys = user("amy", "kms:*", "ec2:*")
bob, as_bob, _ = user("bob")
key = kms.create_key()["KeyMetadata"]["KeyId"]
text = dict(KeyId=key, Plaintext=b"hello")
as_amy.encrypt(**text) # the first policy leaves it to IAM
refused(as_bob.encrypt, **text)

def policy(*statements):
    kms.put_key_policy(KeyId=key, PolicyName="default", BypassPolicyLockoutSafetyCheck=True, Policy=json.dumps({"Version": "2012-10-17", "Statement": list(statements)}))
policy({"Effect": "Allow", "Principal": {"AWS": bob}, "Action": "kms:Encrypt", "Resource": "*", "Condition": {"StringEquals": {"kms:EncryptionContext:app": "shop"}}})
refused(as_amy.encrypt, **text)
refused(amys.create_volume, AvailabilityZone="eu-central-1a", Size=1, Encrypted=True, KmsKeyId=key)
refused(as_bob.encrypt, **text)
sealed = as_bob.encrypt(**text, EncryptionContext={"app": "shop"})["CiphertextBlob"]
refused(as_bob.decrypt, CiphertextBlob=sealed, EncryptionContext={"app": "shop"})
refused(kms.decrypt, CiphertextBlob=sealed, EncryptionContext={"app": "shop"}) # the policy does not name the root user
kms.get_key_policy(KeyId=key, PolicyName="default") # who can still read and replace it

policy({"Effect": "Allow", "Principal": {"AWS": f"arn:aws:iam::{account}:root"}, "Action": "kms:CreateGrant", "Resource": "*", "Condition": {"StringEquals": {"aws:PrincipalType": "Account"}}})
grant = kms.create_grant(KeyId=key, GranteePrincipal=amy, RetiringPrincipal=bob, Operations=["Decrypt", "CreateGrant"], Constraints={"EncryptionContextSubset": {"app": "shop"}})
assert as_amy.decrypt(CiphertextBlob=sealed, EncryptionContext={"app": "shop"})["Plaintext"] == b"hello"
refused(as_amy.encrypt, **text)
refused(as_amy.create_grant, KeyId=key, GranteePrincipal=bob, Operations=["Decrypt"])
refused(as_amy.retire_grant, KeyId=key, GrantId=grant["GrantId"])
as_bob.retire_grant(GrantToken=grant["GrantToken"])
refused(as_amy.decrypt, CiphertextBlob=sealed, EncryptionContext={"app": "shop"})

policy({"Effect": "Allow", "Principal": {"AWS": account}, "Action": "kms:*", "Resource": "*"}, {"Effect": "Deny", "Principal": {"AWS": amy}, "Action": "kms:Encrypt", "Resource": "*"})
kms.create_grant(KeyId=key, GranteePrincipal=amy, Operations=["Encrypt"])
refused(as_amy.encrypt, **text) # a denial counts more than a grant
as_amy.describe_key(KeyId=key)
try:
    policy({"Effect": "Allow", "Principal": {"AWS": "amy"}, "Action": "kms:*", "Resource": "*"})
    raise Exception("taken")
except ClientError as e:
    assert e.response["Error"]["Code"] == "MalformedPolicyDocumentException", e
`)
}
