package stacktest

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/micacloud/mica/controlplane/api/auth"
	"github.com/micacloud/mica/controlplane/api/server"
	"github.com/micacloud/mica/controlplane/api/trail"
	"github.com/micacloud/mica/controlplane/services/kit/provider"
	"github.com/micacloud/mica/controlplane/state/model"
	"github.com/micacloud/mica/controlplane/state/store"
	"github.com/micacloud/mica/internal/test/require"
)

// follower is the HTTP front of a server that forwards its changes to a leader.
type follower struct {
	t             *testing.T
	front, leader *server.Server
	audited       strings.Builder
}

func newFollower(t *testing.T, c *Cloud) *follower {
	f := &follower{t: t}
	start := func(cluster server.Forwarder) *server.Server {
		cfg := server.Config{Regions: []string{Region}, Access: c.Env().Access, Log: c.Env().Log, Audit: f, Cluster: cluster}
		s, err := server.New(cfg, c.DB, c.Env().Registry, server.Signed(&auth.Verifier{Lookup: auth.FromStore(c.DB)}))
		require.NoError(t, err)
		return s
	}
	f.front, f.leader = start(f), start(nil)
	return f
}

func (*follower) Leads() bool                   { return false }
func (*follower) Settled(context.Context) error { return nil }
func (*follower) Wants(_, _ bool) bool          { return true }
func (f *follower) Add(call trail.Call) {
	fmt.Fprintln(&f.audited, call.Who.ARN(), call.Action, call.Request.Form, call.Message)
}

func (f *follower) Forward(ctx context.Context, call server.Forwarded) ([]byte, error) {
	sent, err := json.Marshal(call)
	require.NoError(f.t, err)
	var received server.Forwarded
	require.NoError(f.t, json.Unmarshal(sent, &received))
	return f.leader.Run(ctx, received)
}

// expect checks that the status and the body of a response match a regular expression.
func (f *follower) expect(want string, r *http.Request) {
	f.t.Helper()
	w := httptest.NewRecorder()
	f.front.ServeHTTP(w, r)
	if got := fmt.Sprint(w.Code, " ", w.Body); !regexp.MustCompile("(?s)^" + want).MatchString(got) {
		f.t.Errorf("%s:\n got %s\nwant %s", r.URL, got, want)
	}
}

func (f *follower) put(want, url, body string) {
	f.t.Helper()
	r := httptest.NewRequest(http.MethodPut, url, strings.NewReader(body))
	r.RemoteAddr = "127.0.0.1:1"
	f.expect(want, r)
}

func successSignal(id any, data string) string {
	return fmt.Sprintf(`{"Status":"SUCCESS","UniqueId":"%v","Data":%q}`, id, data)
}

// awaitPhysical returns the physical ID of a resource as soon as it has one.
func awaitPhysical(c *Cloud, s Stack, logical string) (id string) {
	c.Await(logical, func() bool {
		out, _ := c.Try("DescribeStackResource", Map{"StackName": s.ID, "LogicalResourceId": logical})
		id = out.Text("StackResourceDetail.PhysicalResourceId")
		return id != ""
	})
	return id
}

const gatedCondition = `
Resources:
  Handle: {Type: AWS::CloudFormation::WaitConditionHandle}
  Gate:
    Type: AWS::CloudFormation::WaitCondition
    CreationPolicy: {ResourceSignal: {Timeout: PT1M}}
  Wait:
    Type: AWS::CloudFormation::WaitCondition
    DependsOn: Gate
    Properties: {Handle: !Ref Handle, Timeout: 60, Count: 2}
Outputs:
  Data: {Value: !GetAtt Wait.Data}
`

func TestWaitConditions(t *testing.T) {
	Run(t, func(t *testing.T, c *Cloud) {
		f := newFollower(t, c)
		open := func(s Stack) Stack {
			awaitPhysical(c, s, "Gate")
			s.Do("SignalResource", Map{"LogicalResourceId": "Gate", "UniqueId": "x", "Status": "SUCCESS"})
			return s
		}

		// A signal counts although the condition has not begun, but a repeated signal does not.
		s := c.Create("good", gatedCondition)
		url := awaitPhysical(c, s, "Handle")
		f.put("200", url, successSignal("a", "early"))
		open(s)
		f.put("200", url, successSignal("a", "again"))
		f.put("403", url[:len(url)-1]+"0", successSignal("b", ""))
		f.put("403", strings.Replace(url, Account, Operator, 1), successSignal("b", ""))
		f.put("400 .*JSON object", url, `{"Status":"fine","UniqueId":"b"}`)
		f.put("400 .*JSON object", url, `SUCCESS`)
		f.put("400 .*dynamic reference", url, successSignal("b", "{{resolve:secretsmanager:x}}"))
		f.put("413", url, successSignal("b", strings.Repeat("x", 4096)))
		c.Refused("ValidationError: cannot be signaled", "SignalResource",
			Map{"StackName": s.ID, "LogicalResourceId": "Handle", "UniqueId": "b", "Status": "SUCCESS"})
		c.Pass(30 * time.Second)
		f.put("200", url, successSignal("b", "late"))
		if got := s.Want(model.StackCreated).Outputs()["Data"]; got != `{"a":"early","b":"late"}` {
			t.Errorf("Data is %s", got)
		}
		if got := f.audited.String(); strings.Contains(got, path.Base(url)) || !strings.Contains(got, "handle/Handle SignalResource") {
			t.Errorf("the audit trail has:\n%s", got)
		}

		for n := range 32 {
			f.put("200", url, successSignal(n, strings.Repeat("x", 4000)))
		}
		f.put("400 .*at most", url, successSignal("full", strings.Repeat("x", 4000)))
		s.Delete().Want(model.StackDeleted)
		f.put("403", url, successSignal("c", ""))

		s = open(c.Create("failed", gatedCondition))
		f.put("200", awaitPhysical(c, s, "Handle"), `{"Status":"FAILURE","UniqueId":"a","Reason":"no disk"}`)
		s.Want(model.StackRolledBack, "Wait CREATE_FAILED Received FAILURE signal with UniqueId a. no disk")

		c.Create("closed", gatedCondition).Want(model.StackRolledBack, "Gate CREATE_FAILED Failed to receive 1")
		for n, wrong := range []struct{ old, next, event string }{
			{"", "", "Failed to receive 2"},
			{"Timeout: 60", "Timeout: PT1M", "Timeout must"},
			{"Count: 2", "Count: -1", "Count must"},
			{"!Ref Handle", "!Ref Gate", "Handle must"},
			{"Handle: !Ref Handle,", "", "A wait condition needs"},
		} {
			s := c.Create(fmt.Sprint("wrong", n), strings.Replace(gatedCondition, wrong.old, wrong.next, 1))
			open(s).Want(model.StackRolledBack, "Wait CREATE_FAILED "+wrong.event)
		}
	})
}

const signalingInstance = `
Resources:
  Server:
    Type: AWS::EC2::Instance
    Metadata: {Greeting: hello}
    CreationPolicy: {ResourceSignal: {Timeout: PT10M}}
    Properties: {InstanceType: t3.micro, ImageId: ` + Image + `}
`

// helperRequest returns a request of Amazon's helper scripts with an instance's identity document.
func helperRequest(instance, from, query string) *http.Request {
	r := httptest.NewRequest(http.MethodGet, "/?ContentType=JSON&Version=2010-05-15&Action="+query, nil)
	r.Header.Set("Authorization", "CFN_V1 "+base64.StdEncoding.EncodeToString([]byte(`{"instanceId":"`+instance+`"}`))+":c2ln")
	r.RemoteAddr = from + ":1000"
	return r
}

func TestInstancesCallOnlyTheirOwnStack(t *testing.T) {
	const (
		describe  = "DescribeStackResource&LogicalResourceId=Server&StackName="
		signal    = "SignalResource&LogicalResourceId=Server&UniqueId=a&Status=SUCCESS&StackName="
		described = `200 {"DescribeStackResourceResponse".*"LastUpdatedTimestamp":\d+,.*Greeting`
		denied    = `403 {"Error":{"Code":"AccessDenied".*`
	)
	Run(t, func(t *testing.T, c *Cloud) {
		f := newFollower(t, c)
		own, other := c.Create("own", signalingInstance), c.Create("other", signalingInstance)
		id, neighbor := awaitPhysical(c, own, "Server"), awaitPhysical(c, other, "Server")
		loose := c.Do("ec2:RunInstances", Map{"ImageId": Image, "InstanceType": "t3.micro", "MinCount": 1, "MaxCount": 1}).Text("Instances.0.InstanceId")
		n := store.InterfacesByInstance.First(c.DB.Stale(), id)
		from := func(id string) string {
			return store.InterfacesByInstance.First(c.DB.Stale(), id).PrivateIP.String() + "%" + n.VPC
		}

		f.expect(described, helperRequest(id, from(id), describe+"own"))
		f.expect(described, helperRequest(id, from(id), describe+own.ID))
		for _, query := range []string{
			describe + "other", signal + "other", signal + other.ID, signal + "absent", "DeleteStack&StackName=own", "GetTemplate&StackName=own",
			"ListStacks",
		} {
			f.expect(denied+"its own stack", helperRequest(id, from(id), query))
		}
		for _, elsewhere := range []string{n.PrivateIP.String(), n.PrivateIP.String() + "%vpc-0", from(neighbor)} {
			f.expect(denied+"only from the instance", helperRequest(id, elsewhere, signal+"own"))
		}
		f.expect(denied+"only from the instance", helperRequest(`"`, from(id), signal+"own"))
		c.Refused("InvalidParameterValue", "ec2:CreateTags", Map{"Resources": loose, "Tags": []any{Map{"Key": provider.TagStackID, "Value": own.ID}}})
		f.expect(denied+"does not belong", helperRequest(loose, from(loose), signal+"own"))

		through := from(id) + "+" + c.Do("ec2:CreateVpcEndpoint", Map{
			"VpcId": n.VPC, "SubnetIds": n.Subnet, "VpcEndpointType": "Interface", "ServiceName": "com.amazonaws." + Region + ".cloudformation",
			"PolicyDocument": `{"Statement":{"Effect":"Allow","Principal":"*","Action":"cloudformation:Describe*","Resource":"*"}}`,
		}).Text("VpcEndpoint.VpcEndpointId")
		f.expect(described, helperRequest(id, through, describe+"own"))
		f.expect(denied+"its own stack", helperRequest(id, through, describe+"other"))
		f.expect(denied+"endpoint policy", helperRequest(id, through, signal+"own"))

		f.expect(`200 {"SignalResourceResponse"`, helperRequest(id, from(id), signal+"own"))
		own.Want(model.StackCreated, "Received SUCCESS signal with UniqueId a")
		f.expect(`400 {"Error":{"Code":"ValidationError".*"Type":"Sender"`, helperRequest(id, from(id), signal+"own"))

		// With credentials, the scripts work from anywhere.
		c.User("script", AllowAll)
		key := c.Do("iam:CreateAccessKey", Map{"UserName": "script"}).Map("AccessKey")
		signer := auth.Signer{AccessKey: key.Text("AccessKeyId"), Secret: key.Text("SecretAccessKey"), Region: Region, Service: "cloudformation"}
		signed := helperRequest("", "127.0.0.1", describe+"other")
		signed.Header.Del("Authorization")
		require.NoError(t, signer.Sign(signed, nil, time.Now()))
		f.expect(described, signed)
	})
}
