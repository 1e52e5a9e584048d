// Package identitydoc formats and signs EC2's instance identity documents. The servers sign with a region's key. A host signs
// with its own key only while its servers are of an earlier release.
package identitydoc

import (
	"bytes"
	"encoding/json"
	"fmt"
	"time"
)

// Document has the fields of an identity document that differ between instances.
type Document struct {
	Account      string
	Arch         string
	Region       string
	Zone         string
	Image        string
	Instance     string
	InstanceType string
	PrivateIP    string    // empty in an IPv6-only subnet
	Pending      time.Time // the time of the launch, or of the latest start
}

// Text returns the document as a guest reads it. The fields, their order and their spacing are EC2's.
func (d Document) Text() []byte {
	var ip any
	if d.PrivateIP != "" {
		ip = d.PrivateIP
	}
	fields := []struct {
		name  string
		value any
	}{
		{"accountId", d.Account},
		{"architecture", d.Arch},
		{"availabilityZone", d.Zone},
		{"billingProducts", nil},
		{"devpayProductCodes", nil},
		{"marketplaceProductCodes", nil},
		{"imageId", d.Image},
		{"instanceId", d.Instance},
		{"instanceType", d.InstanceType},
		{"kernelId", nil},
		{"pendingTime", d.Pending.UTC().Format("2006-01-02T15:04:05Z")},
		{"privateIp", ip},
		{"ramdiskId", nil},
		{"region", d.Region},
		{"version", "2017-09-30"},
	}

	var out bytes.Buffer
	out.WriteString("{\n")
	for i, f := range fields {
		value, _ := json.Marshal(f.value) // a string or nil
		separator := ","
		if i == len(fields)-1 {
			separator = ""
		}
		fmt.Fprintf(&out, "  %q : %s%s\n", f.name, value, separator)
	}
	out.WriteString("}")
	return out.Bytes()
}
