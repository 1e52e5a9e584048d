package kms_test

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/crypto/seal"
	"github.com/micacloud/mica/internal/test/require"
)

const (
	region = "eu-central-1"
	me     = "111111111111"
	other  = "222222222222"
)

// cloud is an API with two accounts.
type cloud struct {
	*testing.T
	url     string
	account string
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for _, account := range []string{me, other} {
			err = errors.Join(err, store.AccessKeys.Put(tx, &model.AccessKey{ID: "AK" + account, Secret: "secret", Account: account, User: "root"}))
		}
		return err
	})
	require.NoError(t, err)
	s, err := server.New(server.Config{Regions: []string{region}, Log: slog.New(slog.DiscardHandler)}, db, services.New(services.Config{Env: kit.Env{Keys: seal.New()}}).Registry,
		server.Signed(&auth.Verifier{Lookup: auth.FromStore(db)}))
	require.NoError(t, err)
	web := httptest.NewServer(s)
	t.Cleanup(web.Close)
	return &cloud{t, web.URL, me}
}

// call makes a call and returns the answer, or the error.
func (c *cloud) call(action, body string) string {
	c.Helper()
	r, err := http.NewRequestWithContext(context.Background(), http.MethodPost, c.url, strings.NewReader(body))
	if err != nil {
		c.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/x-amz-json-1.1")
	r.Header.Set("X-Amz-Target", "TrentService."+action)
	signer := &auth.Signer{AccessKey: "AK" + c.account, Secret: "secret", Region: region, Service: "kms"}
	if err := signer.Sign(r, []byte(body), time.Now()); err != nil {
		c.Fatal(err)
	}
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		c.Fatal(err)
	}
	defer answer.Body.Close()
	var text bytes.Buffer
	_, _ = text.ReadFrom(answer.Body)
	return text.String()
}

// member returns a member of a response.
func (c *cloud) member(answer string, path ...string) string {
	c.Helper()
	var v any
	if err := json.Unmarshal([]byte(answer), &v); err != nil {
		c.Fatalf("%v: %s", err, answer)
	}
	for _, name := range path {
		m, _ := v.(map[string]any)
		v = m[name]
	}
	s, ok := v.(string)
	if !ok {
		c.Fatalf("no %v in %s", path, answer)
	}
	return s
}

type step struct{ action, body, says string }

// run makes calls and checks each response for an expected text. $K stands for the key.
func (c *cloud) run(key string, steps []step) {
	c.Helper()
	for _, s := range steps {
		body := strings.ReplaceAll(s.body, "$K", key)
		if got := c.call(s.action, body); !strings.Contains(got, strings.ReplaceAll(s.says, "$K", key)) || (s.says == "" && strings.Contains(got, "__type")) {
			c.Errorf("%s %.200s:\n%.600s\nwant %s", s.action, body, got, s.says)
		}
	}
}

// This test covers a key's lifecycle, its aliases, and invalid requests.
func TestKeys(t *testing.T) {
	c := newCloud(t)
	key := c.member(c.call("CreateKey", `{"Description":"disks","Tags":[{"TagKey":"team","TagValue":"a"}]}`), "KeyMetadata", "KeyId")
	c.run(key, []step{
		{"CreateKey", `{"KeySpec":"RSA_2048"}`, `"UnsupportedOperationException"`},
		{"CreateKey", `{"Origin":"EXTERNAL"}`, `"UnsupportedOperationException"`},
		{"CreateKey", `{"Tags":[{"TagKey":"AWS:x","TagValue":""}]}`, `"TagException"`},
		{"ListKeys", `{"Marker":"x"}`, `"InvalidMarkerException"`},
		{"CreateKey", `{"Policy":"{"}`, `"MalformedPolicyDocumentException"`},
		{"CreateKey", `{"Tags":[{"TagKey":"aws:a","TagValue":"a"}]}`, `"TagException"`},
		{"DescribeKey", `{"KeyId":"$K"}`, `"KeyState":"Enabled"`},
		{"DescribeKey", `{"KeyId":"arn:aws:kms:eu-central-1:111111111111:key/$K"}`, `"KeyManager":"CUSTOMER"`},
		{"DescribeKey", `{"KeyId":"arn:aws:kms:eu-central-1:222222222222:key/$K"}`, `"NotFoundException"`},
		{"ListKeys", `{}`, `"KeyId":"$K"`},
		{"ListKeys", `{"Marker":"x"}`, `"InvalidMarkerException"`},
		{"CreateAlias", `{"AliasName":"alias/disks","TargetKeyId":"$K"}`, ``},
		{"CreateAlias", `{"AliasName":"alias/disks","TargetKeyId":"$K"}`, `"AlreadyExistsException"`},
		{"CreateAlias", `{"AliasName":"alias/aws/x","TargetKeyId":"$K"}`, `"NotAuthorizedException"`},
		{"CreateAlias", `{"AliasName":"disks","TargetKeyId":"$K"}`, `"ValidationException"`},
		{"CreateAlias", `{"AliasName":"alias/two","TargetKeyId":"alias/disks"}`, `refer to keys`},
		{"ListAliases", `{"KeyId":"$K"}`, `"TargetKeyId":"$K"`},
		{"DescribeKey", `{"KeyId":"alias/disks"}`, `"KeyId":"$K"`},
		{"DescribeKey", `{"KeyId":"alias/nothing"}`, `is not found`},
		{"EnableKeyRotation", `{"KeyId":"$K","RotationPeriodInDays":90}`, ``},
		{"GetKeyRotationStatus", `{"KeyId":"$K"}`, `"RotationPeriodInDays":90`},
		{"RotateKeyOnDemand", `{"KeyId":"$K"}`, `"KeyId":"$K"`},
		{"ListKeyRotations", `{"KeyId":"$K"}`, `"ON_DEMAND"`},
		{"GetKeyPolicy", `{"KeyId":"$K","PolicyName":"default"}`, `kms:*`},
		{"ListResourceTags", `{"KeyId":"$K"}`, `"TagValue":"a"`},
		{"UntagResource", `{"KeyId":"$K","TagKeys":["team"]}`, ``},
		{"ListResourceTags", `{"KeyId":"$K"}`, `"Tags":[]`},
		{"DisableKey", `{"KeyId":"$K"}`, ``},
		{"Encrypt", `{"KeyId":"$K","Plaintext":"aGVsbG8="}`, `"DisabledException"`},
		{"EnableKey", `{"KeyId":"$K"}`, ``},
		{"ScheduleKeyDeletion", `{"KeyId":"$K","PendingWindowInDays":6}`, `"ValidationException"`},
		{"ScheduleKeyDeletion", `{"KeyId":"$K"}`, `"PendingWindowInDays":30`},
		{"Encrypt", `{"KeyId":"$K","Plaintext":"aGVsbG8="}`, `"KMSInvalidStateException"`},
		{"EnableKey", `{"KeyId":"$K"}`, `"KMSInvalidStateException"`},
		{"CancelKeyDeletion", `{"KeyId":"$K"}`, `"KeyId":"arn:`},
		{"CancelKeyDeletion", `{"KeyId":"$K"}`, `"KMSInvalidStateException"`},
		{"DescribeKey", `{"KeyId":"$K"}`, `"KeyState":"Disabled"`},
		{"DeleteAlias", `{"AliasName":"alias/disks"}`, ``},
		{"ListAliases", `{}`, `"Aliases":[]`},
	})
	c.account = other
	c.run(key, []step{{"DescribeKey", `{"KeyId":"$K"}`, `"NotFoundException"`}, {"ListKeys", `{}`, `"Keys":[]`}})
}

// A ciphertext can be decrypted only with the same encryption context, and not by another account.
func TestEncrypt(t *testing.T) {
	c := newCloud(t)
	key, second := c.member(c.call("CreateKey", `{}`), "KeyMetadata", "KeyId"), c.member(c.call("CreateKey", `{}`), "KeyMetadata", "KeyId")
	hello := base64.StdEncoding.EncodeToString([]byte("hello"))
	blob := c.member(c.call("Encrypt", `{"KeyId":"`+key+`","Plaintext":"`+hello+`","EncryptionContext":{"a":"b"}}`), "CiphertextBlob")
	moved := c.member(c.call("ReEncrypt", `{"CiphertextBlob":"`+blob+`","SourceEncryptionContext":{"a":"b"},"DestinationKeyId":"`+second+`"}`), "CiphertextBlob")
	data := c.call("GenerateDataKey", `{"KeyId":"`+key+`","KeySpec":"AES_256"}`)
	wrapped := c.member(data, "CiphertextBlob")
	c.run(key, []step{
		{"Decrypt", `{"CiphertextBlob":"` + blob + `","EncryptionContext":{"a":"b"}}`, `"Plaintext":"` + hello + `"`},
		{"Decrypt", `{"CiphertextBlob":"` + blob + `"}`, `"InvalidCiphertextException"`},
		{"Decrypt", `{"CiphertextBlob":"` + blob + `","EncryptionContext":{"a":"b"},"KeyId":"` + second + `"}`, `"IncorrectKeyException"`},
		{"Decrypt", `{"CiphertextBlob":"` + moved + `","KeyId":"` + second + `"}`, `"Plaintext":"` + hello + `"`},
		{"Decrypt", `{"CiphertextBlob":"` + wrapped + `"}`, `"Plaintext":"` + c.member(data, "Plaintext") + `"`},
		{"Decrypt", `{"CiphertextBlob":"aGVsbG8="}`, `"InvalidCiphertextException"`},
		{"Encrypt", `{"KeyId":"$K","Plaintext":"` + hello + `","DryRun":true}`, `"DryRunOperationException"`},
		{"GenerateDataKey", `{"KeyId":"$K"}`, `"ValidationException"`},
		{"GenerateRandom", `{"NumberOfBytes":16}`, `"Plaintext":"`},
	})
	c.account = other
	c.run(key, []step{{"Decrypt", `{"CiphertextBlob":"` + blob + `","EncryptionContext":{"a":"b"}}`, `"InvalidCiphertextException"`}})
}
