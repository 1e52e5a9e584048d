package imagestore

import (
	"encoding/xml"
	"io"
	"strings"

	"github.com/micacloud/mica/internal/base/bounded"
	"github.com/micacloud/mica/internal/base/userdoc"
)

// decodeOVF reads an OVF descriptor (a VM's settings in XML) of any version into the structs for version 1. It is safe
// for untrusted input, because encoding/xml neither expands custom entities nor opens other files.
func decodeOVF(r io.Reader, into *ovfEnvelope) error {
	file, err := io.ReadAll(io.LimitReader(r, maxDescriptorBytes))
	if err != nil {
		return err
	}
	text := userdoc.XMLText(file)
	if err := bounded.CheckXML(text, maxDescriptorElements); err != nil {
		return err
	}

	in := userdoc.NewXMLDecoder(text)
	if err := xml.NewTokenDecoder(&legacyNameMapper{in: in}).Decode(into); err != nil {
		return err
	}
	return userdoc.CheckXMLEnd(in)
}

// legacyNameMapper translates the element names of OVF 0.9 to those of OVF 1. For example, <Section
// xsi:type="ovf:DiskSection_Type"> becomes <DiskSection>.
type legacyNameMapper struct {
	in   *xml.Decoder
	open []xml.Name // translated names of the elements that are still open
}

func (m *legacyNameMapper) Token() (xml.Token, error) {
	token, err := m.in.Token()
	switch t := token.(type) {
	case xml.StartElement:
		if t.Name.Local == "InstanceId" {
			t.Name.Local = "InstanceID"
		}
		for _, a := range t.Attr {
			if a.Name.Local == "type" && (t.Name.Local == "Section" || t.Name.Local == "Content") {
				t.Name.Local = strings.TrimSuffix(a.Value[strings.LastIndex(a.Value, ":")+1:], "_Type")
			}
		}
		m.open = append(m.open, t.Name)
		return t, err
	case xml.EndElement: // m.open is not empty, because m.in rejects an end tag without a start tag
		t.Name, m.open = m.open[len(m.open)-1], m.open[:len(m.open)-1]
		return t, err
	}
	return token, err
}
