// Package rules has the managed rules of AWS Config. Their names and parameters are AWS's.
package rules

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/services/kit/provider/value"
)

// The types of resources that have rules.
const (
	Account       = "AWS::::Account"
	Address       = "AWS::EC2::EIP"
	Bucket        = "AWS::S3::Bucket"
	FileSystem    = "AWS::EFS::FileSystem"
	Instance      = "AWS::EC2::Instance"
	SecurityGroup = "AWS::EC2::SecurityGroup"
	Subnet        = "AWS::EC2::Subnet"
	User          = "AWS::IAM::User"
	Volume        = "AWS::EC2::Volume"
	VPC           = "AWS::EC2::VPC"
)

// Item is a resource as its service describes it. More has the responses of other actions about it.
type Item struct {
	value.Map
	More value.Map
	Tags map[string]string
	Now  time.Time
	// PrefixLists has the blocks of the prefix lists that a security group's rules name.
	PrefixLists map[string][]string
	// Unread says why one of those prefix lists could not be read.
	Unread string
}

// Rule is a managed rule.
type Rule struct {
	Types []string
	// Parameters has the default of each parameter, or required.
	Parameters value.Map
	// Applies selects among the resources of the Types. It may be nil.
	Applies func(Item) bool
	// Violation says why an item is not compliant, or returns "".
	Violation func(item Item, parameters value.Map) string
	// UsesPrefixLists says that the rule cannot call an item compliant if a list is Unread.
	UsesPrefixLists bool
}

const required = "(required)"

// Parse returns the values of a rule's parameters, given as JSON.
func (r Rule) Parse(text string) (value.Map, error) {
	parsed, err := value.Parse(cmp.Or(text, "{}"))
	given, isObject := parsed.(value.Map)
	if err != nil {
		return nil, fmt.Errorf("they must be a JSON object: %w", err)
	}
	if !isObject {
		return nil, errors.New("they must be a JSON object")
	}

	all := r.Parameters.With(given)
	for _, name := range all.Names() {
		_, numeric := r.Parameters[name].(json.Number)
		_, boolean := r.Parameters[name].(bool)
		switch text := all.Text(name); {
		case r.Parameters[name] == nil:
			return nil, fmt.Errorf("the parameter %.60q is not supported; the rule has %q", name, r.Parameters.Names())
		case r.Parameters[name] == required && (text == required || text == ""):
			return nil, fmt.Errorf("the parameter %s is required", name)
		case strings.HasPrefix(text, "[") || strings.HasPrefix(text, "{"):
			return nil, fmt.Errorf("the parameter %s must be a string; separate several values with commas", name)
		case numeric && (all.Int(name, -1) < 0 || strings.Contains(text, ".")):
			return nil, fmt.Errorf("the parameter %s must be a number", name)
		case boolean && !strings.EqualFold(text, "true") && !strings.EqualFold(text, "false"):
			return nil, fmt.Errorf("the parameter %s must be true or false", name)
		case strings.HasSuffix(name, "Ports") && !portList.MatchString(text):
			return nil, fmt.Errorf("the parameter %s must be a list such as 80,443,8000-8080", name)
		}
	}
	return all, nil
}

// list splits a parameter at its commas.
func list(p value.Map, name string) (all []string) {
	for item := range strings.SplitSeq(p.Text(name), ",") {
		if item = strings.TrimSpace(item); item != "" {
			all = append(all, item)
		}
	}
	return all
}

func unless(compliant bool, format string, args ...any) string {
	if compliant {
		return ""
	}
	return fmt.Sprintf(format, args...)
}

// must returns a rule without parameters.
func must(kind, violation string, holds func(Item) bool) Rule {
	return Rule{Types: []string{kind}, Violation: func(x Item, _ value.Map) string { return unless(holds(x), "%s", violation) }}
}

// among returns a rule that requires a property of instances to be in a parameter's list.
func among(parameter, property string) Rule {
	return Rule{Types: []string{Instance}, Parameters: value.Map{parameter: required}, Violation: func(x Item, p value.Map) string {
		return unless(slices.Contains(list(p, parameter), x.Text(property)), "%s is not approved.", x.Text(property))
	}}
}

func encrypted(kind, parameter string, applies func(Item) bool) Rule {
	return Rule{Types: []string{kind}, Parameters: value.Map{parameter: ""}, Applies: applies, Violation: func(x Item, p value.Map) string {
		want, have := p.Text(parameter), x.Text("KmsKeyId")
		return cmp.Or(unless(x.Bool("Encrypted"), "It is not encrypted."),
			unless(want == "" || have == want || strings.HasSuffix(have, "/"+want), "It is encrypted with another key."))
	}}
}

func attached(x Item) bool { return x.Has("Attachments.0") }

// Managed has the rules by their SourceIdentifier.
var Managed = map[string]Rule{
	"INCOMING_SSH_DISABLED": {
		Types: []string{SecurityGroup}, UsesPrefixLists: true,
		Violation: func(x Item, _ value.Map) string { return openTo(x, "tcp", only(22)) },
	},
	"RESTRICTED_INCOMING_TRAFFIC": {
		Types: []string{SecurityGroup}, UsesPrefixLists: true, Violation: blockedPortOpen,
		Parameters: value.Of(value.Map{
			"blockedPort1": 20, "blockedPort2": 21, "blockedPort3": 3389, "blockedPort4": 3306, "blockedPort5": 4333, "blockedPorts": "",
		}).(value.Map),
	},
	"VPC_SG_OPEN_ONLY_TO_AUTHORIZED_PORTS": {
		Types: []string{SecurityGroup}, Parameters: value.Map{"authorizedTcpPorts": "", "authorizedUdpPorts": ""}, UsesPrefixLists: true, Violation: otherPortOpen,
	},
	"VPC_DEFAULT_SECURITY_GROUP_CLOSED": {
		Types: []string{SecurityGroup}, Applies: func(x Item) bool { return x.Text("GroupName") == "default" },
		Violation: func(x Item, _ value.Map) string {
			return unless(!x.Has("IpPermissions.0") && !x.Has("IpPermissionsEgress.0"), "The default group has rules.")
		},
	},
	"VPC_FLOW_LOGS_ENABLED": must(VPC, "The VPC has no flow log.", func(x Item) bool { return x.More.Has("FlowLogs.0") }),
	"SUBNET_AUTO_ASSIGN_PUBLIC_IP_DISABLED": must(Subnet, "The subnet assigns public addresses.",
		func(x Item) bool { return !x.Bool("MapPublicIpOnLaunch") }),
	"EIP_ATTACHED": must(Address, "The address is not associated.", func(x Item) bool { return x.Has("AssociationId") }),

	"APPROVED_AMIS_BY_ID":   among("amiIds", "ImageId"),
	"DESIRED_INSTANCE_TYPE": among("instanceType", "InstanceType"),
	"EC2_IMDSV2_CHECK": must(Instance, "The instance accepts IMDSv1.",
		func(x Item) bool { return x.Text("MetadataOptions.HttpTokens") == "required" }),
	"EC2_INSTANCE_NO_PUBLIC_IP": must(Instance, "The instance has a public IPv4 address.", func(x Item) bool {
		return !x.Has("PublicIpAddress") && !slices.ContainsFunc(x.Maps("NetworkInterfaces"), func(n value.Map) bool {
			return slices.ContainsFunc(n.Maps("PrivateIpAddresses"), func(a value.Map) bool { return a.Has("Association.PublicIp") })
		})
	}),
	"EC2_INSTANCE_PROFILE_ATTACHED": must(Instance, "The instance has no instance profile.", func(x Item) bool { return x.Has("IamInstanceProfile") }),

	"ENCRYPTED_VOLUMES":      encrypted(Volume, "kmsId", attached),
	"EFS_ENCRYPTED_CHECK":    encrypted(FileSystem, "KmsKeyId", nil),
	"EC2_VOLUME_INUSE_CHECK": must(Volume, "The volume is not attached.", attached),
	"EC2_EBS_ENCRYPTION_BY_DEFAULT": must(Account, "New volumes are not encrypted by default.",
		func(x Item) bool { return x.Bool("EbsEncryptionByDefault") }),

	"S3_BUCKET_PUBLIC_READ_PROHIBITED":  notPublic(revealsObjects),
	"S3_BUCKET_PUBLIC_WRITE_PROHIBITED": notPublic(changesBucket),
	"S3_BUCKET_VERSIONING_ENABLED": must(Bucket, "Versioning is not enabled.",
		func(x Item) bool { return x.More.Text("BucketVersioningConfiguration.Status") == "Enabled" }),

	"ROOT_ACCOUNT_MFA_ENABLED": must(Account, "The root user has no MFA device.", func(x Item) bool { return x.Text("AccountMFAEnabled") == "1" }),
	"IAM_ROOT_ACCESS_KEY_CHECK": must(Account, "The root user has an access key.",
		func(x Item) bool { return x.Text("AccountAccessKeysPresent") == "0" }),
	"IAM_USER_MFA_ENABLED": must(User, "The user has no MFA device.", func(x Item) bool { return x.More.Has("MFADevices.0") }),
	"ACCESS_KEYS_ROTATED":  {Types: []string{User}, Parameters: value.Map{"maxAccessKeyAge": json.Number("90")}, Violation: oldKey},

	"REQUIRED_TAGS": {Types: []string{Instance, Volume, SecurityGroup, Subnet, VPC, Bucket, FileSystem}, Parameters: tagParameters(), Violation: missingTag},
}

func oldKey(x Item, p value.Map) string {
	days := p.Int("maxAccessKeyAge", 0)
	for _, key := range x.More.Maps("AccessKeys") {
		created, _ := time.Parse(time.RFC3339, key.Text("CreateDate"))
		if key.Text("Status") == "Active" && x.Now.Sub(created).Hours() > 24*float64(days) {
			return fmt.Sprintf("The access key %s is older than %d days.", key.Text("AccessKeyId"), days)
		}
	}
	return ""
}

var tagNumbers = []string{"tag1", "tag2", "tag3", "tag4", "tag5", "tag6"}

func tagParameters() value.Map {
	p := value.Map{}
	for _, tag := range tagNumbers {
		p[tag+"Key"], p[tag+"Value"] = "", ""
	}
	return p.With(value.Map{"tag1Key": required})
}

func missingTag(x Item, p value.Map) string {
	for _, tag := range tagNumbers {
		key, allowed := p.Text(tag+"Key"), list(p, tag+"Value")
		if have, ok := x.Tags[key]; key != "" && (!ok || (len(allowed) > 0 && !slices.Contains(allowed, have))) {
			return fmt.Sprintf("The tag %s is missing, or its value is not allowed.", key)
		}
	}
	return ""
}
