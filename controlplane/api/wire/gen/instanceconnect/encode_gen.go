// Code generated from gen/models and gen/members/instanceconnect.txt; DO NOT EDIT.

package instanceconnect

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *SendSSHPublicKeyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("RequestId")
			w.String(*v.RequestId)
		}
		if v.Success != nil {
			w.Name("Success")
			w.Bool(*v.Success)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *SendSerialConsoleSSHPublicKeyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.RequestId != nil {
			w.Name("RequestId")
			w.String(*v.RequestId)
		}
		if v.Success != nil {
			w.Name("Success")
			w.Bool(*v.Success)
		}
	}
	w.EndMap()
}
