package trail

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"iter"
	"regexp"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/action"
	"github.com/micacloud/mica/controlplane/api/wire/protocol"
	"github.com/micacloud/mica/controlplane/api/wire/query"
	"github.com/micacloud/mica/internal/aws/arn"
	"github.com/micacloud/mica/internal/guest/stacksignal"
)

// Call is the raw data of an API call from the HTTP front. It is converted to a Record later.
type Call struct {
	Who     action.Identity
	Signs   string // the service's name in signatures: ec2
	Action  string
	Reads   bool // it changes nothing
	Request *protocol.Request
	// Sensitive are the action's members whose values are hidden. See protocol.IsSensitive.
	Sensitive []string
	// ResourceMembers has the type of resource for each member that names one of the service's own resources.
	ResourceMembers map[string]string
	ID              string // the request's
	Code            string // of the error, empty if it succeeded
	Message         string
	Answer          []byte // the start of the response, which has the IDs of new resources; nil for reads
}

// Record is an event in CloudTrail's format (CloudTrail user guide, "CloudTrail record contents").
type Record struct {
	Version      string          `json:"eventVersion"`
	Identity     UserIdentity    `json:"userIdentity"`
	Time         string          `json:"eventTime"`
	Source       string          `json:"eventSource"`
	Name         string          `json:"eventName"`
	Region       string          `json:"awsRegion"`
	From         string          `json:"sourceIPAddress"`
	Agent        string          `json:"userAgent"`
	ErrorCode    string          `json:"errorCode,omitempty"`
	ErrorMessage string          `json:"errorMessage,omitempty"`
	Parameters   json.RawMessage `json:"requestParameters"`
	Answer       json.RawMessage `json:"responseElements"`
	RequestID    string          `json:"requestID"`
	ID           string          `json:"eventID"`
	ReadOnly     bool            `json:"readOnly"`
	Resources    []Resource      `json:"resources,omitempty"`
	Type         string          `json:"eventType"`
	Management   bool            `json:"managementEvent"`
	Recipient    string          `json:"recipientAccountId"`
	Endpoint     string          `json:"vpcEndpointId,omitempty"`
	Category     string          `json:"eventCategory"`
}

// UserIdentity says who made a call.
type UserIdentity struct {
	Type      string          `json:"type"` // Root, IAMUser, AssumedRole, AWSService or Unknown
	Principal string          `json:"principalId,omitempty"`
	ARN       string          `json:"arn,omitempty"`
	Account   string          `json:"accountId"`
	AccessKey string          `json:"accessKeyId,omitempty"`
	Name      string          `json:"userName,omitempty"`
	Session   *SessionContext `json:"sessionContext,omitempty"`
	// InvokedBy is the service that has made the call for the user.
	InvokedBy string `json:"invokedBy,omitempty"`
}

// SessionContext describes the session behind temporary credentials.
type SessionContext struct {
	Issuer struct {
		Type      string `json:"type,omitempty"`
		Principal string `json:"principalId,omitempty"`
		ARN       string `json:"arn,omitempty"`
		Account   string `json:"accountId,omitempty"`
		Name      string `json:"userName,omitempty"`
	} `json:"sessionIssuer"`
	Attributes struct {
		Created string `json:"creationDate"`
		MFA     string `json:"mfaAuthenticated"`
	} `json:"attributes"`
	// SourceIdentity is the session's Person, or else OperatorSession for the operator's calls in a student's account.
	SourceIdentity string `json:"sourceIdentity,omitempty"`
}

// OperatorSession names the root session with which the operator opens a student's console. No user can have this name.
const OperatorSession = "mica:operator"

// Resource is something that a call named or made.
type Resource struct {
	Type string `json:"type"` // AWS::EC2::Instance
	Name string `json:"ARN"`  // an id, a name or an ARN
}

const timeForm = "2006-01-02T15:04:05Z"

// Username returns the caller's name, as CloudTrail's lookups show it.
func (r *Record) Username() string {
	if s := r.Identity.Session; s != nil && s.SourceIdentity != "" {
		return s.SourceIdentity
	}
	if r.Identity.Type == "Root" {
		return "root"
	}
	if r.Identity.Type == "AWSService" {
		return r.Identity.InvokedBy
	}
	return r.Identity.Name
}

// record converts a call to a record.
func record(c *Call, at time.Time) *Record {
	out := &Record{
		Version: "1.08", Identity: identityOf(&c.Who), Time: at.UTC().Format(timeForm), Source: c.Signs + ".amazonaws.com", Name: c.Action, Region: c.Who.Region,
		From: c.Who.From, Agent: clip(c.Who.Agent), ErrorCode: c.Code, ErrorMessage: clip(stacksignal.Redact(c.Message)),
		RequestID: c.ID, ID: eventID(c),
		ReadOnly: c.Reads, Type: "AwsApiCall", Management: true, Recipient: c.Who.Account, Category: "Management", Endpoint: c.Who.Endpoint,
	}
	if service := c.Who.InvokedBy; service != "" {
		out.From = service
		out.Agent = service
	}
	if c.Code != "" && c.Signs == "ec2" {
		out.ErrorCode = "Client." + c.Code
	}
	found := resources{members: c.ResourceMembers}
	if tree, err := c.Request.Tree(); err == nil {
		out.Parameters, out.ErrorMessage = found.parameters(tree, c.Sensitive), redact(out.ErrorMessage, tree, c.Sensitive)
	}
	for made := range idsIn(c.Answer) {
		found.add("", string(made))
	}
	if c.Signs == "route53" {
		found.addRoute53(c)
	}
	out.Resources = found.all
	return out
}

// eventID follows from the request's ID, so that a call has the same ID in the trail and in EventBridge.
func eventID(c *Call) string {
	sum := sha256.Sum256([]byte(cmp.Or(c.ID, rand.Text()) + c.Action))
	h := hex.EncodeToString(sum[:16])
	return h[:8] + "-" + h[8:12] + "-" + h[12:16] + "-" + h[16:20] + "-" + h[20:]
}

func identityOf(who *action.Identity) UserIdentity {
	out := UserIdentity{Type: "IAMUser", Principal: who.AccessKey, ARN: who.ARN(), Account: who.Account, AccessKey: who.AccessKey, Name: who.User}
	if who.IsRoot() {
		out.Type, out.Principal, out.Name = "Root", who.Account, ""
	}
	out.InvokedBy = who.InvokedBy
	if who.Cloud && who.InvokedBy != "" { // no user has asked for the call
		return UserIdentity{Type: "AWSService", Account: who.Account, InvokedBy: who.InvokedBy}
	}
	if who.Stack != nil {
		out.Type = "Unknown"
	}
	s := who.Session
	if s == nil {
		return out
	}
	out.Session = new(SessionContext)
	out.Session.Attributes.Created, out.Session.Attributes.MFA = s.Issued.UTC().Format(timeForm), "false"
	out.Session.SourceIdentity = s.Person
	if s.Person == "" && who.IsRoot() && s.Name == OperatorSession {
		out.Session.SourceIdentity = s.Name
	}
	if s.Role != "" {
		out.Type, out.Principal, out.Name = "AssumedRole", s.Role+":"+s.Name, s.Name
		i := &out.Session.Issuer
		i.Type, i.Principal, i.Account, i.Name = "Role", s.Role, who.Account, s.RoleName
		i.ARN = arn.IAM(who.Account, "role/"+s.RoleName)
	}
	return out
}

const (
	hidden = "HIDDEN_DUE_TO_SECURITY_REASONS"
	// maxParameters is how many bytes of parameters a record has at most, as at AWS.
	maxParameters = 100 << 10
	maxResources  = 100
)

// omitted stands for parameters that are too large.
var omitted = json.RawMessage(`{"omitted":true}`)

// maxText limits each text of a record outside its parameters.
const maxText = 2048

func clip(text string) string { return strings.ToValidUTF8(text[:min(len(text), maxText)], "") }

// ids matches EC2 resource IDs.
var ids = regexp.MustCompile(`\b[a-z]{1,12}(?:-[a-z]{2,8})*-[0-9a-f]{17}\b`)

// idsIn yields the IDs in a response. The regular expression is slow and responses are long, so it runs only on words
// that have an ID's digits.
func idsIn(text []byte) iter.Seq[[]byte] {
	const digits = 17
	return func(yield func([]byte) bool) {
		for at := 0; ; {
			next := bytes.IndexByte(text[at:], '-')
			if next < 0 {
				return
			}
			from, to := at+next, at+next+1
			for to < len(text) && isHex(text[to]) {
				to++
			}
			at = to
			if to-from-1 != digits {
				continue
			}
			for from > 0 && isWord(text[from-1]) {
				from--
			}
			for to < len(text) && isWord(text[to]) {
				to++
			}
			for _, id := range ids.FindAll(text[from:to], -1) {
				if !yield(id) {
					return
				}
			}
			at = to
		}
	}
}

func isHex(c byte) bool { return ('0' <= c && c <= '9') || ('a' <= c && c <= 'f') }

// isWord reports whether a byte belongs to a word. An ID counts only if it is a whole word.
func isWord(c byte) bool {
	return c == '-' || c == '_' || ('0' <= c && c <= '9') || ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z')
}

// kinds maps ID prefixes to CloudFormation's resource types.
var kinds = map[string]string{
	"i": "AWS::EC2::Instance", "vol": "AWS::EC2::Volume", "snap": "AWS::EC2::Snapshot", "ami": "AWS::EC2::Ami", "vpc": "AWS::EC2::VPC", "subnet": "AWS::EC2::Subnet",
	"sg": "AWS::EC2::SecurityGroup", "eni": "AWS::EC2::NetworkInterface", "rtb": "AWS::EC2::RouteTable", "igw": "AWS::EC2::InternetGateway", "acl": "AWS::EC2::NetworkAcl",
	"eipalloc": "AWS::EC2::EIP", "nat": "AWS::EC2::NatGateway", "lt": "AWS::EC2::LaunchTemplate", "key": "AWS::EC2::KeyPair", "pcx": "AWS::EC2::VPCPeeringConnection",
	"dopt": "AWS::EC2::DHCPOptions", "pl": "AWS::EC2::PrefixList", "h": "AWS::EC2::Host", "cr": "AWS::EC2::CapacityReservation", "pg": "AWS::EC2::PlacementGroup", "fl": "AWS::EC2::FlowLog",
	"vpce": "AWS::EC2::VPCEndpoint",
}

// named are the parameters that name the same type of resource in several services.
var named = map[string]string{
	"AccessKeyId":         "AWS::IAM::AccessKey",
	"Bucket":              "AWS::S3::Bucket",
	"InstanceProfileName": "AWS::IAM::InstanceProfile",
	"KeyName":             "AWS::EC2::KeyPair",
	"PolicyArn":           "AWS::IAM::Policy",
	"RoleArn":             "AWS::IAM::Role",
	"RoleName":            "AWS::IAM::Role",
	"UserName":            "AWS::IAM::User",
}

// resources are the things that a call is about, each once.
type resources struct {
	members map[string]string // see Call.ResourceMembers
	all     []Resource
	size    int // of the parameters so far, at least
}

func (r *resources) add(kind, name string) {
	if kind == "" {
		prefix := name[:max(strings.LastIndexByte(name, '-'), 0)]
		if kind = kinds[prefix]; kind == "" {
			return
		}
	}
	for _, have := range r.all {
		if have.Name == name {
			return
		}
	}
	if len(r.all) < maxResources {
		r.all = append(r.all, Resource{kind, name})
	}
}

// parameters returns a request's parameters as CloudTrail shows them: JSON with names that begin in lower case.
func (r *resources) parameters(tree *query.Node, sensitive []string) json.RawMessage {
	v := r.value(tree, sensitive)
	if m, ok := v.(map[string]any); ok && len(m) == 0 {
		return nil
	}
	if r.size > maxParameters {
		return omitted
	}
	b, err := json.Marshal(v)
	if err != nil || len(b) > maxParameters {
		return omitted
	}
	return b
}

func (r *resources) value(n *query.Node, sensitive []string) any {
	if protocol.IsSensitive(n.Name, sensitive) {
		return hidden
	}
	if r.size += len(`"":,`); r.size > maxParameters {
		return nil
	}
	kids := n.Kids()
	if len(kids) == 0 && n.Kind != query.Map && n.Kind != query.List {
		if kind := cmp.Or(r.members[n.Name], named[n.Name]); kind != "" && n.Value != "" {
			r.add(kind, clip(n.Value))
		} else if len(n.Value) > 17 && len(n.Value) < 40 && ids.MatchString(n.Value) {
			r.add("", n.Value)
		}
		switch n.Kind {
		case query.Number:
			return json.Number(n.Value)
		case query.Bool:
			return n.Value == "true"
		case query.Bytes:
			return len(n.Value)
		}
		r.size += len(n.Value)
		return stacksignal.Redact(n.Value)
	}
	if n.Kind == query.List || (n.Kind == query.Form && len(kids) > 0 && kids[0].Name != "" && strings.Trim(kids[0].Name, "0123456789") == "") {
		out := []any{}
		for _, k := range kids {
			out = append(out, r.value(k, sensitive))
			if r.size > maxParameters {
				break
			}
		}
		return out
	}
	out := map[string]any{}
	for _, k := range kids {
		out[strings.ToLower(k.Name[:min(1, len(k.Name))])+k.Name[min(1, len(k.Name)):]] = r.value(k, sensitive)
		if r.size > maxParameters {
			break
		}
	}
	return out
}
