package conformance

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/services/servicetest/fixtures"
	"github.com/micacloud/mica/internal/test/require"
)

func plainBench(t *testing.T) (Subject, *bench) {
	s := Subject{Registry: registry(), DB: newDB, Account: account, Region: region}
	return s, s.bench(t)
}

// A request that violates the model gets the service's own error code.
func TestViolationsHaveTheServicesCode(t *testing.T) {
	s, b := plainBench(t)
	type example struct{ action, violation, code string }
	cases := map[string]example{}
	for _, line := range fixtures.Lines("violation") {
		service, action, rest := splitRequest(variables.Replace(line))
		code, violation, _ := strings.Cut(rest, " ")
		cases[service] = example{action, violation, code}
	}

	for service := range s.Registry.Services() {
		if service.Name == "elb" { // it has only empty lists
			continue
		}
		c := cases[service.Name]
		a, err := s.Registry.Find(service, c.action)
		if err != nil {
			t.Errorf("%s needs a violation in its testdata/conformance.txt, and an invalid rule in api/wire/gen/members: %v", service.Name, err)
			continue
		}
		if got := b.ask(a, b.signer(a), written(service, c.violation)); got.status != http.StatusBadRequest || got.code != c.code {
			t.Errorf("%s: got %d %s, want %s", service.Name, got.status, got.code, c.code)
		}
		// TestLaws checks every action against the codes that says returns.
		unknown, missing := c.code, c.code
		switch service.Name {
		case "ec2", "sqs":
			unknown, missing = "UnknownParameter", "MissingParameter"
		case "cloudwatch":
			missing = "MissingParameter"
		}
		if u, m := says(a, "UnknownParameter"), says(a, "MissingParameter"); u != unknown || m != missing {
			t.Errorf("%s: got %s and %s, want %s and %s", service.Name, u, m, unknown, missing)
		}
	}
}

// A member that Mica does not implement is refused by name, unless its value asks for nothing.
func TestUnimplementedMembers(t *testing.T) {
	s, b := plainBench(t)
	const subnet = "SubnetId=subnet-1&DryRun=true&"
	for _, c := range []struct{ service, action, request, code, says string }{
		{"ec2", "CreateNetworkInterface", subnet + "Operator.Principal=eks", "Unsupported", "Operator is not supported"},
		{"ec2", "CreateNetworkInterface", subnet + "Operator.Principal=", "DryRunOperation", ""},
		{"ec2", "CreateSnapshot", "VolumeId=vol-1&DryRun=true&Location=regional", "DryRunOperation", ""},
		{"ec2", "CreateSnapshot", "VolumeId=vol-1&DryRun=true&Location=local", "Unsupported", "Location is supported only with the value regional"},
		{"ec2", "CreatePlacementGroup", "GroupName=a&Strategy=precision-time", "Unsupported", "precision-time of parameter Strategy"},
		{"ec2", "RunInstances", "MinCount=1&MaxCount=1&NetworkInterface.1.EnaQueueCount=4", "Unsupported", "1.EnaQueueCount"},
		{"ec2", "DescribeInstances", "IncludeManagedResources=true", "", ""},
		{"logs", "DescribeLogGroups", `{"accountIdentifiers": ["111111111111"]}`, "InvalidParameterException", "accountIdentifiers"},
		{"logs", "DescribeLogGroups", `{"accountIdentifiers": []}`, "", ""},
		{"iam", "CreateLoginProfile", "", "ValidationError", "Password"},
	} {
		a, err := s.Registry.Find(s.Registry.Service(c.service), c.action)
		require.NoError(t, err)
		if got := b.ask(a, b.signer(a), written(a.Of, c.request)); got.code != c.code || !strings.Contains(got.text, c.says) {
			t.Errorf("%s %s: got %s, want %q with %q", c.action, c.request, got.text, c.code, c.says)
		}
	}
}

// sendRaw signs a request for a service and returns the answer. head has names and values of headers.
func (b *bench) sendRaw(signs, method, target, body string, head ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, target, strings.NewReader(body))
	for i := 0; i < len(head); i += 2 {
		r.Header.Set(head[i], head[i+1])
	}
	signer := auth.Signer{AccessKey: accessKey + account, Secret: secret, Region: region, Service: signs}
	require.NoError(b.t, signer.Sign(r, []byte(body), time.Now()))
	w := httptest.NewRecorder()
	b.server.ServeHTTP(w, r)
	return w
}

// A call for a service that Mica lacks is refused in that service's protocol.
func TestAbsentServices(t *testing.T) {
	_, b := plainBench(t)
	form := []string{"Content-Type", "application/x-www-form-urlencoded"}
	const wrapped = "<Error><Type>Sender</Type><Code>UnsupportedOperation</Code>"
	for _, c := range []struct {
		signs, method, target, body string
		head                        []string
		kind, says                  string
	}{
		{"cloudfront", "DELETE", "/2020-05-31/distribution/E", "", nil, "text/xml", wrapped},
		{"rds", "POST", "/", "Action=DescribeDBInstances", form, "text/xml", wrapped},
		{"dynamodb", "POST", "/", "{}", []string{"X-Amz-Target", "DynamoDB_20120810.ListTables", "Content-Type", "application/x-amz-json-1.0"},
			"application/x-amz-json-1.0", `"__type":"UnsupportedOperationException"`},
		{"lambda", "PATCH", "/functions/f", "{}", nil, "application/json", `"__type":"UnsupportedOperationException"`},
		{"gamelift", "POST", "/service/G/operation/List", "", []string{"Smithy-Protocol", "rpc-v2-cbor"}, "application/cbor", "__type"},
	} {
		w := b.sendRaw(c.signs, c.method, c.target, c.body, c.head...)
		text := w.Body.String()
		if w.Code != http.StatusBadRequest || !strings.HasPrefix(w.Header().Get("Content-Type"), c.kind) ||
			!strings.Contains(text, c.says) || !strings.Contains(text, "does not support the service") {
			t.Errorf("%s: %d %v %q", c.signs, w.Code, w.Header(), text)
		}
	}
}

func TestSTSAnswersInJSON(t *testing.T) {
	_, b := plainBench(t)
	for action, want := range map[string]string{
		"GetCallerIdentity": `{"GetCallerIdentityResponse":{"GetCallerIdentityResult":{"Account":"` + account + `"`,
		"AssumeRole":        `{"Error":{"Code":"ValidationError"`,
	} {
		w := b.sendRaw("sts", "GET", "/?Action="+action, "", "Accept", "application/json")
		if !strings.HasPrefix(w.Body.String(), want) || w.Header().Get("Content-Type") != "application/json" {
			t.Errorf("%s: %v %s", action, w.Header(), w.Body)
		}
	}
}

func TestContentTypes(t *testing.T) {
	_, b := plainBench(t)
	for _, c := range []struct{ signs, target, want string }{
		{"ec2", "/?Action=DescribeVpcs", "text/xml;charset=UTF-8"},
		{"sts", "/?Action=GetCallerIdentity", "text/xml"},
		{"iam", "/?Action=GetUser&UserName=nobody", "text/xml"},
		{"route53", "/2013-04-01/hostedzone", "text/xml"},
	} {
		if got := b.sendRaw(c.signs, "GET", c.target, "").Header().Get("Content-Type"); got != c.want {
			t.Errorf("%s: %s, want %s", c.signs, got, c.want)
		}
	}
}
