package secretsmanager_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/servicetest"
	"github.com/micacloud/mica/controlplane/state/reconcile"
	"github.com/micacloud/mica/controlplane/state/store"
)

const get = `GetSecretValue {"SecretId":"$arn"}`

// newCaller returns the owner of the secret "db", whose version $v1 has the value "open sesame".
func newCaller(t *testing.T) *servicetest.Caller {
	c := servicetest.NewCaller(t, "secretsmanager", func(cfg *services.Config) { cfg.EC2.Quotas = map[string]int{"secrets-per-region": 3} })
	c.Vars["v1"], c.Vars["v2"] = strings.Repeat("1", 32), strings.Repeat("2", 32)
	c.Vars["arn"] = c.Do(`CreateSecret {"Name":"db","SecretString":"open sesame","ClientRequestToken":"$v1"}`).Get("ARN")
	return c
}

func TestVersionsAndStages(t *testing.T) {
	c := newCaller(t)
	const put = `PutSecretValue {"SecretId":"db","SecretString":%q,"ClientRequestToken":%q}`
	const stage = `UpdateSecretVersionStage {"SecretId":"db","VersionStage":%q,%s}`
	c.Do(`CreateSecret {"Name":"db","SecretString":"open sesame","ClientRequestToken":"$v1"}`).Want("ARN", c.Vars["arn"])
	c.Refused("ResourceExistsException", `CreateSecret {"Name":"db"}`)
	c.Do(put, "second", "$v2")
	c.Do(put, "open sesame", "$v1").Want("VersionStages", "[AWSPREVIOUS]")
	c.Refused("ResourceExistsException", put, "changed", "$v1")
	c.Do(`PutSecretValue {"SecretId":"db","SecretBinary":"AP8=","VersionStages":["AWSPENDING"]}`)
	c.Do(`GetSecretValue {"SecretId":%q}`, c.Vars["arn"][:len(c.Vars["arn"])-7]).Want("SecretString", "second")
	c.Refused("InvalidRequestException", `GetSecretValue {"SecretId":"db","VersionId":"$v1","VersionStage":"AWSCURRENT"}`)
	c.Refused("InvalidParameterException: RemoveFromVersionId", stage, "AWSCURRENT", `"MoveToVersionId":"$v1"`)
	c.Refused("InvalidParameterException: cannot be removed", stage, "AWSCURRENT", `"RemoveFromVersionId":"$v2"`)
	c.Do(stage, "AWSCURRENT", `"MoveToVersionId":"$v1","RemoveFromVersionId":"$v2"`)
	c.Do(get).Want("SecretString", "open sesame")
	c.Do(`GetSecretValue {"SecretId":"db","VersionStage":"AWSPREVIOUS"}`).Want("SecretString", "second")

	for i := range 110 {
		c.Do(`UpdateSecret {"SecretId":"db","SecretString":"%d"}`, i)
	}
	c.Do(`ListSecretVersionIds {"SecretId":"db"}`).Want("Versions.#", "3")
	c.Do(`ListSecretVersionIds {"SecretId":"db","IncludeDeprecated":true}`).Want("Versions.#", "100").Want("NextToken", "")
	c.Refused("ResourceNotFoundException", `GetSecretValue {"SecretId":"db","VersionId":"$v1"}`)
	c.Do(`GetSecretValue {"SecretId":"db","VersionStage":"AWSPENDING"}`).Want("SecretBinary", "AP8=")
}

func TestRecoveryWindow(t *testing.T) {
	c := newCaller(t)
	loops := c.Env.Loops()
	loop := loops[slices.IndexFunc(loops, func(l reconcile.Loop) bool { return l.Name == "secrets" })]
	after := func(days, wantVersions int) {
		t.Helper()
		_, err := loop.Do(t.Context(), c.DB, "all", time.Now().AddDate(0, 0, days))
		if got := store.SecretVersionsBySecret.Count(c.DB.Stale(), ""); err != nil || got != wantVersions {
			t.Fatalf("after %d days: %d versions, want %d (error: %v)", days, got, wantVersions, err)
		}
	}
	c.Refused("InvalidParameterException", `DeleteSecret {"SecretId":"db","RecoveryWindowInDays":6}`)
	c.Do(`DeleteSecret {"SecretId":"db"}`)
	c.Refused("InvalidRequestException: marked for deletion", get)
	c.Refused("InvalidRequestException: scheduled for deletion", `CreateSecret {"Name":"db"}`)
	c.Do(`ListSecrets {}`).Want("SecretList.#", "0")
	c.Do(`ListSecrets {"IncludePlannedDeletion":true}`).Want("SecretList.#", "1")
	after(29, 1)
	c.Do(`RestoreSecret {"SecretId":"db"}`)
	after(31, 1)
	c.Do(get).Want("SecretString", "open sesame")
	c.Do(`DeleteSecret {"SecretId":"db","RecoveryWindowInDays":7}`)
	after(8, 0)
	c.Do(`CreateSecret {"Name":"db","SecretString":"new"}`)
	c.Refused("ResourceNotFoundException", get)
	c.Do(`DeleteSecret {"SecretId":"db","ForceDeleteWithoutRecovery":true}`)
	after(0, 0)
}

func TestListingAndQuota(t *testing.T) {
	c := newCaller(t)
	c.Do(`CreateSecret {"Name":"db2","Description":"The Replica"}`)
	c.Do(`CreateSecret {"Name":"app","Tags":[{"Key":"team","Value":"web"}]}`)
	c.Refused("LimitExceededException", `CreateSecret {"Name":"fourth"}`)
	for _, f := range [][3]string{{"name", "!db", "app"}, {"description", "the", "db2"}, {"all", "repl", "db2"}, {"tag-value", "w", "app"}} {
		c.Do(`ListSecrets {"Filters":[{"Key":%q,"Values":[%q]}]}`, f[0], f[1]).Want("SecretList.#", "1").Want("SecretList.0.Name", f[2])
	}
	token := c.Do(`ListSecrets {"SortBy":"name","SortOrder":"desc","MaxResults":1}`).Want("SecretList.0.Name", "db2").Get("NextToken")
	c.Do(`ListSecrets {"SortBy":"name","SortOrder":"desc","NextToken":%q}`, token).Want("SecretList.0.Name", "db").Want("SecretList.1.Name", "app")
}

func TestRandomPassword(t *testing.T) {
	c := newCaller(t)
	for range 50 {
		got := c.Do(`GetRandomPassword {"PasswordLength":3,"ExcludePunctuation":true,"ExcludeCharacters":"012345678"}`).Get("RandomPassword")
		if len(got) != 3 || !strings.Contains(got, "9") || got == strings.ToLower(got) || got == strings.ToUpper(got) {
			t.Fatalf("%q lacks a type of character", got)
		}
	}
	c.Refused("InvalidParameterException", `GetRandomPassword {"PasswordLength":3}`)
}

func TestRotationAndReplicasAreRefused(t *testing.T) {
	c := newCaller(t)
	c.Refused("UnsupportedOperation: RotateSecret", `RotateSecret {"SecretId":"db"}`)
	c.Refused("Unsupported: AddReplicaRegions", `CreateSecret {"Name":"x","AddReplicaRegions":[{"Region":"us-east-1"}]}`)
}
