package imagestore

import (
	"bytes"
	"encoding/binary"
	"encoding/xml"
	"io"
	"strings"
	"unicode/utf16"

	"github.com/micacloud/mica/internal/base/bounded"
)

// decodeOVF reads a descriptor of any version into the types of OVF 1. encoding/xml expands no entities and opens nothing.
func decodeOVF(r io.Reader, into *ovfEnvelope) error {
	text, err := io.ReadAll(io.LimitReader(r, maxDescriptor))
	if err != nil {
		return err
	}
	text = toUTF8(text)
	if err := bounded.CheckXML(text, maxDescriptorElements); err != nil {
		return err
	}

	in := xml.NewDecoder(bytes.NewReader(text))
	in.CharsetReader = func(_ string, converted io.Reader) (io.Reader, error) { return converted, nil }
	return xml.NewTokenDecoder(&modernNames{in: in}).Decode(into)
}

// toUTF8 converts UTF-16, which Windows' tools write. In other encodings, it keeps ASCII, which is all that settings use.
func toUTF8(text []byte) []byte {
	if !bytes.HasPrefix(text, []byte{0xff, 0xfe}) {
		return bytes.ToValidUTF8(text, []byte("?"))
	}
	units := make([]uint16, len(text)/2)
	for n := range units {
		units[n] = binary.LittleEndian.Uint16(text[2*n:])
	}
	return []byte(string(utf16.Decode(units[1:])))
}

// modernNames renames the elements of OVF 0.9, which has <Section xsi:type="ovf:DiskSection_Type"> for <DiskSection>.
type modernNames struct {
	in   *xml.Decoder
	open []xml.Name
}

func (m *modernNames) Token() (xml.Token, error) {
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
	case xml.EndElement: // the inner decoder has matched it with its start
		t.Name, m.open = m.open[len(m.open)-1], m.open[:len(m.open)-1]
		return t, err
	}
	return token, err
}
