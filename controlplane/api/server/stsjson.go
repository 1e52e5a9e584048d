package server

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"strings"
	"time"

	"github.com/micacloud/mica/controlplane/api/wire"
)

// wantsJSON reports whether the client asks STS for JSON instead of XML, as Kubernetes' aws-iam-authenticator does.
func (c *exchange) wantsJSON() bool {
	return c.service == wire.STS && strings.HasPrefix(c.r.Header.Get("Accept"), "application/json")
}

// element is an XML element of an STS answer.
type element struct {
	XMLName  xml.Name
	Text     string    `xml:",chardata"`
	Children []element `xml:",any"`
}

// stsJSON rewrites an answer or an error of STS as JSON. It starts from the XML, because the leader may have encoded the
// answer. That works without the model, because no answer of STS has a list.
func stsJSON(answer []byte) ([]byte, error) {
	var root element
	if err := xml.NewDecoder(bytes.NewReader(answer)).Decode(&root); err != nil {
		return nil, err
	}
	if root.XMLName.Local == "ErrorResponse" {
		return json.Marshal(root.value())
	}
	return json.Marshal(map[string]any{root.XMLName.Local: root.value()})
}

func (e element) value() any {
	if len(e.Children) > 0 {
		members := map[string]any{}
		for _, child := range e.Children {
			members[child.XMLName.Local] = child.value()
		}
		return members
	}
	switch e.XMLName.Local {
	case "PackedPolicySize":
		return json.Number(e.Text)
	case "Expiration":
		if t, err := time.Parse(time.RFC3339, e.Text); err == nil {
			return t.Unix()
		}
	}
	return e.Text
}
