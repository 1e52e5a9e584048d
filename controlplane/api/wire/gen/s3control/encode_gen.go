// Code generated from gen/models and gen/members/s3control.txt; DO NOT EDIT.

package s3control

import "github.com/micacloud/mica/controlplane/api/wire/xmlenc"

// AppendXML implements xmlenc.Appender.
func (v *ListTagsForResourceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	if v.Tags != nil {
		b = append(b, "<Tags>"...)
		for _, e := range v.Tags {
			b = append(b, "<Tag>"...)
			b = e.AppendXML(b)
			b = append(b, "</Tag>"...)
		}
		b = append(b, "</Tags>"...)
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *Tag) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	b = xmlenc.String(b, "<Key>", v.Key)
	b = xmlenc.String(b, "<Value>", v.Value)
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *TagResourceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}

// AppendXML implements xmlenc.Appender.
func (v *UntagResourceResult) AppendXML(b []byte) []byte {
	if v == nil {
		return b
	}
	return b
}
