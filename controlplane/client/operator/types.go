package operator

import (
	"bytes"
	"encoding/json"
	"net/netip"
	"regexp"
	"time"

	"github.com/micacloud/mica/controlplane/state/model"
)

// Access is how clients reach the API: what `mica aws-config` writes into a profile.
type Access struct {
	Region    string `json:"region"`
	Endpoint  string `json:"endpoint"`
	CABundle  string `json:"ca_bundle,omitempty"`
	AccessKey string `json:"access_key"`
	SecretKey string `json:"secret_key"`
	Account   string `json:"account"`
}

// InstanceView is an instance as the tools need it.
type InstanceView struct {
	ID, Name, State  string
	Account, Region  string
	VPC, Host        string
	PrivateIP        string
	PublicIP         string
	KeyName, ImageID string
	Namespace        string
	OutsideIPv6      []OutsideAddress `json:",omitempty"`
}

// OutsideAddress is the address under which an IPv6 address of an instance appears in the prefix of its host's LAN.
type OutsideAddress struct{ Inside, Outside netip.Addr }

// Explanation has all available information about an instance, from the API's record to the objects on its host.
type Explanation struct {
	Instance   InstanceView
	Record     *model.Instance
	LoginUser  string `json:",omitempty"` // of the instance's image, if it is known
	Reason     model.Reason
	Boots      []*model.Boot   // oldest first, each with its timeline
	Rebalanced []RebalanceMove `json:",omitempty"` // newest first
	Interfaces []*model.Interface
	Groups     []GroupView
	Volume     *model.Volume
	Host       *model.Host
	OnHost     json.RawMessage `json:",omitempty"` // the report of the host's agent
	OnHostErr  string          `json:",omitempty"`
	// Set if the guest is not an instance; the other fields then have only its host's information.
	Stray *StrayView `json:",omitempty"`
}

// GroupView is a security group with its rules.
type GroupView struct {
	model.SecurityGroup
	Rules []*model.SecurityRule
}

// RebalanceMove is a move with the present names of its instance and hosts.
type RebalanceMove struct {
	model.RebalanceMove
	InstanceName, FromName, ToName string
	State                          string // moving, moved or failed
}

// StrayView is a guest that runs on a host and that the state does not know.
type StrayView struct {
	Instance, Name string
	Host, Phase    string
	Epoch          int64
	Account, Type  string
	PrivateIP      string
	PublicIP       string
	Since          time.Time
}

// HostKeys are a guest's SSH host keys, as cloud-init printed them on the console.
type HostKeys struct {
	Instance string   `json:"instance"`
	Keys     []string `json:"keys"` // type and key, as in a known_hosts file; none if the console does not have them
}

var (
	beginKeys = []byte("-----BEGIN SSH HOST KEY KEYS-----")
	endKeys   = []byte("-----END SSH HOST KEY KEYS-----")
	hostKey   = regexp.MustCompile(`\b(?:ssh|ecdsa|sk)-[a-z0-9@.-]+ AAAA[A-Za-z0-9+/]+=*`)
)

// HostKeysOn returns the keys in the last complete block of a console's output. The last block counts, because a guest
// generates new keys if its disk came from another instance.
func HostKeysOn(console []byte) (keys []string) {
	end := bytes.LastIndex(console, endKeys)
	if end < 0 {
		return nil
	}
	begin := bytes.LastIndex(console[:end], beginKeys)
	if begin < 0 {
		return nil // it has scrolled away
	}
	for _, k := range hostKey.FindAll(console[begin:end], -1) {
		keys = append(keys, string(k))
	}
	return keys
}

// PathConsoleAddress is where the operator's socket says at which address a browser finds the web console.
const PathConsoleAddress = "/v1/console-address"

// ConsoleAddress says how a browser on another machine reaches the web console.
type ConsoleAddress struct {
	URL string
	// Loopback is the listening address if only this machine can reach the URL.
	Loopback string
	// CA is the file with Mica's CA if the URL has a certificate from that CA, which browsers do not know.
	CA string
}

// PathTestMail is not forwarded to the leader, because each server has its own --smtp.
const PathTestMail = "/v1/mail/test"

// TestMailRequest is the body of a POST to PathTestMail.
type TestMailRequest struct {
	To string `json:"to"`
}

// TestMailResult is the answer when the mail server has accepted the mail.
type TestMailResult struct {
	Server string `json:"server"` // host and port of the mail server
}
