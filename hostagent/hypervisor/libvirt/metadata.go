package libvirt

import (
	"encoding/xml"
	"errors"
	"fmt"
	"strings"
)

// metadataNamespace is the XML namespace of Mica's element in the metadata of a domain (libvirt's term for a virtual
// machine). That element marks the domain as Mica's.
const metadataNamespace = "https://github.com/micacloud/mica/xmlns/boot/1"

// bootElement is Mica's metadata in a domain: <mica:boot xmlns:mica=... instance="i-..." epoch="1"/>.
type bootElement struct {
	XMLName  xml.Name `xml:"boot"`
	Instance string   `xml:"instance,attr"`
	Epoch    int64    `xml:"epoch,attr"` // numbers the instance's boots, from 1
	TPM      string   `xml:"tpm,attr"`   // the file that stores the TPM's state, if the guest has a TPM
	// Devices has the IDs of the host's devices that are passed through to the guest, separated by spaces. A USB device
	// stays listed while it is unplugged.
	Devices string `xml:"devices,attr"`
	// HostID and DataDir identify the installation of Mica that started the guest.
	HostID  string `xml:"host,attr"`
	DataDir string `xml:"data-dir,attr"`
}

// metadataXML returns e as XML. It formats the text by hand, because libvirt requires a namespace prefix and
// encoding/xml cannot write one.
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

	return fmt.Sprintf(`<mica:boot xmlns:mica=%q instance=%q epoch="%d"%s/>`, metadataNamespace, instance, epoch, more), nil
}

var errNotOurs = errors.New("the domain has no Mica metadata")

// parseMetadata parses the XML of a bootElement. It fails with errNotOurs if the instance or the epoch is missing.
func parseMetadata(s string) (e bootElement, err error) {
	if err := xml.Unmarshal([]byte(s), &e); err != nil {
		return e, fmt.Errorf("metadata %q: %w", s, err)
	}
	if e.Instance == "" || e.Epoch <= 0 {
		return e, fmt.Errorf("metadata %q: %w", s, errNotOurs)
	}
	return e, nil
}
