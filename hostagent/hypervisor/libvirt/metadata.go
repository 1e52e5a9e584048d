package libvirt

import (
	"encoding/xml"
	"errors"
	"fmt"
	"strings"
)

// namespace is that of our element in a domain's metadata. It is how a domain is
// known to be ours, and of which epoch.
const namespace = "https://github.com/micacloud/mica/xmlns/boot/1"

// bootElement is <mica:boot xmlns:mica=... instance="i-..." epoch="1"/>. A guest with a TPM has an
// attribute more, the file where its state is kept.
type bootElement struct {
	XMLName  xml.Name `xml:"boot"`
	Instance string   `xml:"instance,attr"`
	Epoch    int64    `xml:"epoch,attr"`
	TPM      string   `xml:"tpm,attr"`
	// Devices has the IDs of the guest's host devices, separated by spaces. A USB device stays listed while it is unplugged.
	Devices string `xml:"devices,attr"`
	// HostID and DataDir name the guest's owner.
	HostID  string `xml:"host,attr"`
	DataDir string `xml:"data-dir,attr"`
}

// metadataXML returns the element. It is written by hand as encoding/xml knows no
// prefixes, which libvirt insists on.
func metadataXML(e bootElement) (string, error) {
	instance, epoch := e.Instance, e.Epoch
	if epoch <= 0 {
		return "", fmt.Errorf("epoch %d: must be positive", epoch)
	}
	for _, c := range instance {
		if c != '-' && (c < '0' || c > '9') && (c < 'a' || c > 'z') {
			return "", fmt.Errorf("invalid instance ID %q: a domain name can only contain a-z, 0-9 and -", instance)
		}
	}
	more := ""
	optional := []struct{ name, value string }{{"tpm", e.TPM}, {"devices", e.Devices}, {"host", e.HostID}, {"data-dir", e.DataDir}}
	for _, attr := range optional {
		if attr.value == "" {
			continue
		}
		var value strings.Builder
		if err := xml.EscapeText(&value, []byte(attr.value)); err != nil {
			return "", err
		}
		more += fmt.Sprintf(` %s="%s"`, attr.name, &value)
	}
	return fmt.Sprintf(`<mica:boot xmlns:mica=%q instance=%q epoch="%d"%s/>`, namespace, instance, epoch, more), nil
}

var errNotOurs = errors.New("the domain has no Mica metadata")

// parseMetadata reads the element as libvirt gives it back.
func parseMetadata(s string) (e bootElement, err error) {
	if err := xml.Unmarshal([]byte(s), &e); err != nil {
		return e, fmt.Errorf("metadata %q: %w", s, err)
	}
	if e.Instance == "" || e.Epoch <= 0 {
		return e, fmt.Errorf("metadata %q: %w", s, errNotOurs)
	}
	return e, nil
}
