package ssm_test

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/services"
	"github.com/micacloud/mica/controlplane/services/ec2"
	"github.com/micacloud/mica/controlplane/services/kit"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
	"github.com/micacloud/mica/internal/test/testkit"
)

const (
	region   = "eu-central-1"
	zone     = "eu-central-1a"
	me       = "111111111111"
	operator = "222222222222"
	other    = "333333333333"
)

// cloud is an API with images of three accounts.
type cloud struct {
	t   *testing.T
	url string
}

func newCloud(t *testing.T) *cloud {
	t.Helper()
	db := store.NewMemory()
	err := db.Update(t.Context(), store.Meta{}, func(tx *store.Tx) (err error) {
		for _, account := range []string{me, operator, other} {
			err = errors.Join(err, store.AccessKeys.Put(tx, &model.AccessKey{ID: "AK" + account, Secret: "secret", Account: account, User: "root"}))
		}
		for n, i := range []model.Image{
			{Owned: model.Owned{Account: operator}, Name: "debian-12", Public: true},
			{Owned: model.Owned{Account: operator}, Name: "debian-12-0a1b2c3d", Public: true},
			{Owned: model.Owned{Account: operator}, Name: "ubuntu-24.04"},
			{Owned: model.Owned{Account: other}, Name: "debian-12", Public: true}, // the newest, but from an untrusted account
			{Owned: model.Owned{Account: me}, Name: "web"},
		} {
			i.ID, i.Region, i.State, i.Arch, i.Created = fmt.Sprintf("ami-%017d", n), region, "available", "x86_64", time.Unix(int64(n), 0)
			err = errors.Join(err, store.Images.Put(tx, &i))
		}
		return errors.Join(err, ec2.EnsureAccountNetwork(tx, me, region, []string{zone}))
	})
	require.NoError(t, err)
	s, err := server.New(server.Config{Regions: []string{region}, Log: slog.New(slog.DiscardHandler)}, db,
		services.New(services.Config{
			Env: kit.Env{Operator: operator}, EC2: ec2.Deps{Regions: []ec2.Region{{Name: region, Zones: []ec2.Zone{{Name: zone, ID: "euc1-az1"}}}}},
		}).Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(db)}))
	require.NoError(t, err)
	web := httptest.NewServer(s)
	t.Cleanup(web.Close)
	return &cloud{t, web.URL}
}

// call makes a call, and returns the answer, or the error's code and message.
func (c *cloud) call(action, body string) string {
	c.t.Helper()
	r, err := http.NewRequestWithContext(context.Background(), http.MethodPost, c.url, strings.NewReader(body))
	require.NoError(c.t, err)
	r.Header.Set("Content-Type", "application/x-amz-json-1.1")
	r.Header.Set("X-Amz-Target", "AmazonSSM."+action)
	text := c.send(r, "ssm", body)
	if !json.Valid([]byte(text)) {
		c.t.Errorf("%s: not JSON: %s", action, text)
	}
	return text
}

func (c *cloud) send(r *http.Request, service, body string) string {
	c.t.Helper()
	signer := &auth.Signer{AccessKey: "AK" + me, Secret: "secret", Region: region, Service: service}
	require.NoError(c.t, signer.Sign(r, []byte(body), time.Now()))
	answer, err := http.DefaultClient.Do(r)
	require.NoError(c.t, err)
	defer answer.Body.Close()
	var text bytes.Buffer
	_, _ = text.ReadFrom(answer.Body)
	return text.String()
}

// A launch can name a parameter that has the image's id.
func TestLaunchByParameter(t *testing.T) {
	c := newCloud(t)
	c.call("PutParameter", `{"Name":"/web/image","Value":"ami-00000000000000004","Type":"String"}`)
	c.call("PutParameter", `{"Name":"/web/image","Value":"ami-00000000000000009","Overwrite":true}`)
	c.call("PutParameter", `{"Name":"words","Value":"no image","Type":"String"}`)
	for image, says := range map[string]string{
		"/web/image:1": "DryRunOperation", "/web/image": "InvalidAMIID.NotFound", "words": "not an image ID", "nothing": "Parameter nothing not found",
		"/aws/service/debian/release/12/latest/amd64": "DryRunOperation",
	} {
		body := url.Values{"Action": {"RunInstances"}, "ImageId": {"resolve:ssm:" + image}, "InstanceType": {"t3.nano"}, "MinCount": {"1"}, "MaxCount": {"1"}, "DryRun": {"true"}}.Encode()
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPost, c.url, strings.NewReader(body))
		require.NoError(t, err)
		r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		if got := c.send(r, "ec2", body); !strings.Contains(got, says) {
			t.Errorf("%s: %s", image, got)
		}
	}
}

func TestParameters(t *testing.T) {
	c := newCloud(t)
	long := strings.Repeat("x", 4097)
	for _, s := range []struct{ action, body, says string }{
		{"GetParameter", `{"Name":"/app/db"}`, `"ParameterNotFound"`},
		{"PutParameter", `{"Name":"/app/db","Value":"one"}`, `type is required`},
		{"PutParameter", `{"Name":"/app/db","Value":"one","Type":"String","Tags":[{"Key":"team","Value":"a"}]}`, `{"Version":1,"Tier":"Standard"}`},
		{"PutParameter", `{"Name":"/app/db","Value":"two","Type":"String"}`, `"ParameterAlreadyExists"`},
		{"PutParameter", `{"Name":"/app/db","Value":"two","Overwrite":true}`, `"Version":2`},
		{"PutParameter", `{"Name":"/app/db","Value":"two","Overwrite":true,"KeyId":"alias/aws/ssm"}`, `SecureString type parameter only`},
		{"PutParameter", `{"Name":"secret","Value":"hush","Type":"SecureString","KeyId":"alias/aws/ssm"}`, `"Version":1`},
		{"PutParameter", `{"Name":"other","Value":"hush","Type":"SecureString","KeyId":"alias/mine"}`, `"InvalidKeyId"`},
		{"PutParameter", `{"Name":"other","Value":"hush","Type":"String","KeyId":"alias/aws/ssm"}`, `SecureString type parameter only`},
		{"GetParameter", `{"Name":"secret","WithDecryption":true}`, `"Value":"hush"`},
		{"GetParameter", `{"Name":"secret"}`, `"Value":"sealed:`},
		{"GetParametersByPath", `{"Path":"/","ParameterFilters":[{"Key":"Type","Values":["SecureString"]}]}`, `"Value":"sealed:`},
		{"GetParameterHistory", `{"Name":"secret"}`, `"Value":"sealed:`},
		{"PutParameter", `{"Name":"a/b","Value":"s","Type":"String"}`, `fully qualified`},
		{"PutParameter", `{"Name":"/AWS/b","Value":"s","Type":"String"}`, `No access to reserved parameter name`},
		{"PutParameter", `{"Name":"` + strings.Repeat("/a", 16) + `","Value":"s","Type":"String"}`, `"HierarchyLevelLimitExceededException"`},
		{"PutParameter", `{"Name":"n","Value":"x1","Type":"String","AllowedPattern":"^\\d+$"}`, `"ParameterPatternMismatchException"`},
		{"PutParameter", `{"Name":"n","Value":"` + long + `","Type":"String"}`, `Standard tier parameters`},
		{"PutParameter", `{"Name":"n","Value":"` + long + `","Type":"String","Tier":"Intelligent-Tiering"}`, `"Tier":"Advanced"`},
		{"PutParameter", `{"Name":"image","Value":"ami-1","Type":"String","DataType":"aws:ec2:image"}`, `not the ID of an image`},
		{"PutParameter", `{"Name":"image","Value":"ami-00000000000000004","Type":"String","DataType":"aws:ec2:image"}`, `"Version":1`},
		{"PutParameter", `{"Name":5,"Value":"s","Type":"String"}`, `must be a string, not a number`},
		{"PutParameter", `{"Name":"n","Name":"m"}`, `"SerializationException"`},
		{"GetParameter", `{"Name":"/app/db"}`, `"Value":"two"`},
		{"GetParameter", `{"Name":"/app/db:1"}`, `"Selector":":1"`},
		{"GetParameter", `{"Name":"arn:aws:ssm:eu-central-1:111111111111:parameter/app/db:1"}`, `"Value":"one"`},
		{"GetParameter", `{"Name":"arn:aws:ssm:eu-central-1:222222222222:parameter/app/db"}`, `"ParameterNotFound"`},
		{"GetParameter", `{"Name":"/app/db:9"}`, `"ParameterVersionNotFound"`},
		{"GetParameters", `{"Names":["/app/db:1","nothing"]}`, `"InvalidParameters":["nothing"]`},
		{"LabelParameterVersion", `{"Name":"/app/db","ParameterVersion":1,"Labels":["live","1st"]}`, `{"InvalidLabels":["1st"],"ParameterVersion":1}`},
		{"GetParameter", `{"Name":"/app/db:live"}`, `"Value":"one"`},
		{"LabelParameterVersion", `{"Name":"/app/db","Labels":["live"]}`, `"ParameterVersion":2`},
		{"GetParameter", `{"Name":"/app/db:live"}`, `"Value":"two"`},
		{"GetParametersByPath", `{"Path":"/app","ParameterFilters":[{"Key":"Label","Values":["live"]}]}`, `"Value":"two"`},
		{"GetParametersByPath", `{"Path":"/"}`, `"Name":"n"`},
		{"GetParametersByPath", `{"Path":"/","MaxResults":1,"NextToken":"x"}`, `"InvalidNextToken"`},
		{"GetParameterHistory", `{"Name":"/app/db"}`, `"Labels":["live"]`},
		{"DescribeParameters", `{"ParameterFilters":[{"Key":"Name","Option":"BeginsWith","Values":["/app"]},{"Key":"tag:team","Values":["a"]}]}`, `"Name":"/app/db"`},
		{"DescribeParameters", `{"ParameterFilters":[{"Key":"tag:team","Values":["b"]}]}`, `{"Parameters":[]}`},
		{"DescribeParameters", `{"ParameterFilters":[{"Key":"Path","Option":"Recursive","Values":["/app"]}]}`, `"Name":"/app/db"`},
		{"DescribeParameters", `{"ParameterFilters":[{"Key":"Colour"}]}`, `"InvalidFilterKey"`},
		{"UnlabelParameterVersion", `{"Name":"/app/db","ParameterVersion":2,"Labels":["live","x"]}`, `{"RemovedLabels":["live"],"InvalidLabels":["x"]}`},
		{"DeleteParameters", `{"Names":["/app/db","x"]}`, `{"DeletedParameters":["/app/db"],"InvalidParameters":["x"]}`},
		{"GetParameterHistory", `{"Name":"/app/db"}`, `"ParameterNotFound"`},
		{"CreateActivation", `{}`, `"UnsupportedOperationException"`},
		{"MakeCoffee", `{}`, `"UnknownOperationException"`},
	} {
		if got := c.call(s.action, s.body); !strings.Contains(got, s.says) {
			t.Errorf("%s %.200s:\n%s\nwant %s", s.action, s.body, got, s.says)
		}
	}
}

// A parameter keeps 100 versions. The oldest version is deleted unless it has a label.
func TestVersionsEnd(t *testing.T) {
	c := newCloud(t)
	c.call("PutParameter", `{"Name":"n","Value":"v","Type":"String"}`)
	for range 100 {
		c.call("PutParameter", `{"Name":"n","Value":"v","Overwrite":true}`)
	}
	for name, says := range map[string]string{"n:1": "ParameterVersionNotFound", "n:2": `"Version":2`, "n": `"Version":101`} {
		if got := c.call("GetParameter", `{"Name":"`+name+`"}`); !strings.Contains(got, says) {
			t.Errorf("%s: %s", name, got)
		}
	}
	c.call("LabelParameterVersion", `{"Name":"n","ParameterVersion":2,"Labels":["keep"]}`)
	if got := c.call("PutParameter", `{"Name":"n","Value":"v","Overwrite":true}`); !strings.Contains(got, "ParameterMaxVersionLimitExceeded") {
		t.Error(got)
	}
}

// Public parameters resolve to the newest image of the operator or the caller, and never to another account's image
// with the same name.
func TestPublicParameters(t *testing.T) {
	c := newCloud(t)
	for name, says := range map[string]string{
		"/aws/service/mica/images/debian-12/x86_64":                                          "ami-00000000000000001",
		"/aws/service/debian/release/12/latest/amd64":                                        "ami-00000000000000001",
		"/aws/service/mica/images/web/x86_64":                                                "ami-00000000000000004",
		"/aws/service/canonical/ubuntu/server/24.04/stable/current/amd64/hvm/ebs-gp3/ami-id": "ParameterNotFound", // it is private
	} {
		if got := c.call("GetParameter", `{"Name":"`+name+`"}`); !strings.Contains(got, says) {
			t.Errorf("%s: %s", name, got)
		}
	}
	if got := c.call("GetParametersByPath", `{"Path":"/aws/service/mica","Recursive":true}`); strings.Count(got, `"Value":`) != 2 {
		t.Error(got)
	}
}

const boto = `
import boto3, datetime, sys
ssm = boto3.client("ssm", endpoint_url=sys.argv[1])
for i in range(12):
    assert ssm.put_parameter(Name="/app/%02d" % i, Value="v \u00e4 %d" % i, Type="String")["Version"] == 1
pages = list(ssm.get_paginator("get_parameters_by_path").paginate(Path="/app"))
found = [p for page in pages for p in page["Parameters"]]
assert len(pages) == 2 and [p["Value"] for p in found] == ["v \u00e4 %d" % i for i in range(12)], pages
assert abs(found[0]["LastModifiedDate"].timestamp() - datetime.datetime.now().timestamp()) < 3600, found[0]
try:
    ssm.get_parameter(Name="nothing")
    raise SystemExit("what is not there was answered")
except ssm.exceptions.ParameterNotFound as e:
    assert e.response["ResponseMetadata"]["RequestId"], e.response
assert ssm.delete_parameter(Name="/app/00")["ResponseMetadata"]["HTTPStatusCode"] == 200
try:
    boto3.client("ssm", endpoint_url=sys.argv[1], aws_access_key_id="AK", aws_secret_access_key="wrong").describe_parameters()
    raise SystemExit("a wrong secret was taken")
except ssm.exceptions.ClientError as e:
    assert e.response["Error"]["Code"] == "UnrecognizedClientException", e.response
print("fine")
`

func TestAmazonsClients(t *testing.T) {
	testkit.NeedProgram(t, "aws")
	c := newCloud(t)
	script := filepath.Join(t.TempDir(), "client.py")
	require.NoError(t, os.WriteFile(script, []byte(boto), 0o600))
	run := func(says, name string, args ...string) {
		cmd := exec.Command(name, args...)
		cmd.Env = append(os.Environ(), "AWS_ACCESS_KEY_ID=AK"+me, "AWS_SECRET_ACCESS_KEY=secret", "AWS_REGION="+region, "AWS_DEFAULT_REGION="+region, "AWS_PAGER=",
			"AWS_EC2_METADATA_DISABLED=true", "AWS_CONFIG_FILE="+filepath.Join(t.TempDir(), "none"), "AWS_MAX_ATTEMPTS=1")
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), says) {
			t.Errorf("%s %.60q: %v\n%s", name, args, err, out)
		}
	}
	run("fine", "python3", script, c.url)
	run("v ä 1", "aws", "--endpoint-url", c.url, "ssm", "get-parameter", "--name", "/app/01", "--query", "Parameter.Value", "--output", "text")
}
