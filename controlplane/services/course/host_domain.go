package course

import (
	"encoding/xml"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/micacloud/mica/controlplane/services/kit"
)

// publicElements lists the elements of a libvirt domain that students may see, with their attributes. Other elements and
// attributes can describe the host: its CPUs, devices, Ceph monitors and secrets.
var publicElements = map[string][]string{
	"domain": {"type"}, "name": nil, "memory": {"unit"}, "vcpu": nil, "os": nil, "type": {"arch", "machine"}, "devices": nil,
	"disk": {"type", "device"}, "driver": {"type"}, "source": {"file", "protocol"}, "backingStore": nil, "target": {"dev", "bus"},
	"interface": {"type"}, "mac": {"address"}, "model": {"type"},
}

type element struct {
	XMLName    xml.Name
	Attributes []xml.Attr `xml:",any,attr"`
	Text       string     `xml:",chardata"`
	Children   []element  `xml:",any"`
}

// public formats the parts of an element that publicElements lists. Files are shown without their directories.
func (e element) public(indent string) string {
	name := e.XMLName.Local
	allowed, ok := publicElements[name]
	if !ok {
		return ""
	}
	var attributes, children string
	for _, a := range e.Attributes {
		if a.Name.Local == "file" {
			a.Value = path.Base(a.Value)
		}
		if slices.Contains(allowed, a.Name.Local) {
			attributes += fmt.Sprintf(" %s=%q", a.Name.Local, a.Value)
		}
	}
	for _, child := range e.Children {
		children += child.public(indent + "  ")
	}
	content := strings.TrimSpace(e.Text)
	if children != "" {
		content = "\n" + children + indent
	}
	switch {
	case content != "":
		return fmt.Sprintf("%s<%s%s>%s</%[2]s>\n", indent, name, attributes, content)
	case attributes != "":
		return fmt.Sprintf("%s<%s%s/>\n", indent, name, attributes)
	}
	return ""
}

// readDomain decodes the live definition of a named instance into out.
func (s *student) readDomain(name string, out any) error {
	host, err := s.askHost(name)
	if err != nil {
		return err
	}
	if xml.Unmarshal([]byte(host.Domain.Definition), out) != nil {
		return missing("The host reports no libvirt domain for this instance. Simulated hosts have none.")
	}
	return nil
}

func domain(name string) panel {
	return panel{"libvirt domain (excerpt)", func(s *student) (string, error) {
		var root element
		err := s.readDomain(name, &root)
		return root.public(""), err
	}}
}

func disks(name string) panel {
	return panel{"Disks and their files", func(s *student) (string, error) {
		var root struct {
			Disks []element `xml:"devices>disk"`
		}
		err := s.readDomain(name, &root)
		return strings.Join(kit.Map(root.Disks, func(e element) string { return e.public("") }), ""), err
	}}
}
