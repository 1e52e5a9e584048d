package secretsmanager_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/aws/arn"
)

func document(effect, action string, principals ...string) string {
	return fmt.Sprintf(`{"Statement":{"Effect":%q,"Action":%q,"Resource":"*","Principal":{"AWS":["%s"]}}}`, effect, action, strings.Join(principals, `","`))
}

const putPolicy = `PutResourcePolicy {"SecretId":"db","BlockPublicPolicy":true,"ResourcePolicy":%q}`

func useOwnKey(c *servicetest.Caller) {
	c.Vars["key"] = c.Do(`kms:CreateKey {}`).Get("KeyMetadata.KeyId")
	c.Do(`UpdateSecret {"SecretId":"db","KmsKeyId":"$key"}`)
}

func TestValuesAreEncryptedWithTheKey(t *testing.T) {
	c := newCaller(t)
	user := c.User(kit.AllowAll("secretsmanager:*"))
	user.Do(get)
	useOwnKey(c)
	stored, encode := store.SecretVersionsBySecret.First(c.DB.Stale(), c.Vars["arn"]), base64.StdEncoding.EncodeToString
	c.Do(`kms:Decrypt {"KeyId":"$key","CiphertextBlob":%q,"EncryptionContext":{"SecretARN":"$arn","SecretVersionId":"$v1"}}`, encode(stored.Ciphertext)).
		Want("Plaintext", encode([]byte("open sesame")))
	user.Denied(get)
	user.Denied(`PutSecretValue {"SecretId":"db","SecretString":"x"}`)
	user.Do(`UpdateSecret {"SecretId":"db","KmsKeyId":""}`)
	user.Denied(get) // changing the key does not reveal the value
	c.User(kit.AllowAll("secretsmanager:*", "kms:Decrypt")).Do(get)
	c.Do(`kms:DisableKey {"KeyId":"$key"}`)
	c.Refused("DecryptionFailure: disabled", get)
	c.Refused("EncryptionFailure: disabled", `CreateSecret {"Name":"x","KmsKeyId":"$key"}`)
}

func TestResourcePolicyInTheOwnAccount(t *testing.T) {
	c := newCaller(t)
	user := c.User(kit.AllowAll("secretsmanager:BatchGetSecretValue"))
	const batch = `BatchGetSecretValue {"SecretIdList":["db"]}`
	user.Do(batch).Want("SecretValues.#", "0").Want("Errors.0.ErrorCode", "AccessDeniedException")
	allow := document("Allow", "secretsmanager:Get*", user.Do(`sts:GetCallerIdentity {}`).Get("Arn"))
	c.Do(putPolicy, allow)
	user.Do(batch).Want("SecretValues.0.SecretString", "open sesame")
	user.Do(`GetResourcePolicy {"SecretId":"db"}`).Want("ResourcePolicy", allow)
	user.Denied(`DeleteSecret {"SecretId":"db"}`)
	user.Denied(`BatchGetSecretValue {"Filters":[{"Key":"name","Values":["d"]}]}`)

	c.Refused("PublicPolicyException", putPolicy, document("Allow", "*", "*"))
	c.Refused("MalformedPolicyDocumentException", putPolicy, document("Allow", "*", arn.IAM(servicetest.Account, "user/nobody")))
	c.Do(putPolicy, document("Deny", "*", "*"))
	c.User(kit.AllowAll("*")).Denied(`DeleteResourcePolicy {"SecretId":"db"}`)
	c.Denied(get)
	c.Do(`DeleteResourcePolicy {"SecretId":"db"}`)
	c.Do(get)
}

func TestAnotherAccount(t *testing.T) {
	c := newCaller(t)
	other := c.Root(servicetest.Operator, servicetest.Region)
	other.Denied(get)
	c.Do(putPolicy, document("Allow", "secretsmanager:GetSecretValue", servicetest.Operator))
	other.Refused("InvalidRequestException: default KMS key", get)
	useOwnKey(c)
	other.Refused("UnauthorizedOperation: kms:Decrypt", get)
	other.Denied(`CreateSecret {"Name":"x","KmsKeyId":%q}`, c.Do(`kms:DescribeKey {"KeyId":"$key"}`).Get("KeyMetadata.Arn"))
	c.Do(`kms:PutKeyPolicy {"KeyId":"$key","Policy":%q}`, document("Allow", "kms:*", servicetest.Account, servicetest.Operator))
	other.Do(get).Want("SecretString", "open sesame")
	other.User(kit.AllowAll("*")).Do(get)
	other.User(kit.AllowAll("kms:*")).Denied(get)
	other.Denied(`DeleteSecret {"SecretId":"$arn"}`)
	other.Denied(`DeleteResourcePolicy {"SecretId":"$arn"}`)
	other.Refused("ResourceNotFoundException", `GetSecretValue {"SecretId":"db"}`)
	c.Root(servicetest.Account, "us-west-2").Refused("ResourceNotFoundException", get)
}
