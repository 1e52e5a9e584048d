package protocol

import (
	"strings"

	"github.com/micacloud/mica/controlplane/api/wire/document"
)

// EmptyList describes an action that lists things which cannot exist in Mica. It is also that action's Output. Members have
// their names on the wire, and several names are separated by spaces.
type EmptyList struct {
	Members, Required string // of the request

	// Names is a member of the request that asks for particular items, and NotFound is the error code for them.
	Names, NotFound string
	// Of is an action that reads the resource to which the items would belong, such as GetUser.
	Of string

	Lists, False string // of the response
}

// AppendXML implements xmlenc.Appender.
func (e *EmptyList) AppendXML(b []byte) []byte {
	for name := range strings.FieldsSeq(e.Lists) {
		b = append(b, "<"+name+"/>"...)
	}
	for name := range strings.FieldsSeq(e.False) {
		b = append(b, "<"+name+">false</"+name+">"...)
	}
	return b
}

// AppendDocument implements document.Appender.
func (e *EmptyList) AppendDocument(w *document.Writer) {
	w.Map()
	for name := range strings.FieldsSeq(e.Lists) {
		w.Name(name)
		w.List()
		w.EndList()
	}
	for name := range strings.FieldsSeq(e.False) {
		w.Name(name)
		w.Bool(false)
	}
	w.EndMap()
}
