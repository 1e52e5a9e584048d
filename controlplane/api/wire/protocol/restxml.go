package protocol

import (
	"bytes"
	"slices"

	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
)

// appendRESTXML appends an answer's headers and its members, without the root element. See appendREST.
func appendRESTXML(b []byte, out Output) []byte {
	return out.(xmlenc.Appender).AppendXML(appendHead(b, out))
}

// appendRESTXMLAnswer appends an answer's headers and its whole document. The request's ID is only in a header.
func (s *Service) appendRESTXMLAnswer(b []byte, action string, out Output) []byte {
	var members []byte
	if raw, ok := out.(Raw); ok {
		end := 1 // of the head, which is only an empty line if there are no headers
		if !bytes.HasPrefix(raw, []byte("\n")) {
			end = bytes.Index(raw, []byte("\n\n")) + 2
		}
		b, members = append(b, raw[:end]...), raw[end:]
	} else {
		b = appendHead(b, out)
	}
	root := action + "Response"
	if s.Name == S3 {
		root = s.Routes[slices.IndexFunc(s.Routes, func(r Route) bool { return r.Action == action })].AnswerRoot
	}
	if root != "" {
		b = append(b, prologue+"<"+root+` xmlns="`+s.Namespace+`">`...)
	}
	if v, ok := out.(xmlenc.Appender); ok {
		b = v.AppendXML(b)
	}
	b = append(b, members...)
	if root != "" {
		b = append(b, "</"+root+">"...)
	}
	return b
}
