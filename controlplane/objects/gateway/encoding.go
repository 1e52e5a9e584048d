package gateway

import (
	"bytes"
	"html"
	"net/url"
	"regexp"
	"strings"
)

// listsKeys reports whether the operation has the parameter encoding-type.
func (x *exchange) listsKeys() bool { return strings.HasPrefix(x.op.permission, "ListBucket") }

// keyElement matches the elements of a listing that hold a key or a part of one.
var keyElement = regexp.MustCompile(`(<CommonPrefixes>\s*)?<(Key|Prefix|Delimiter|StartAfter|Marker|NextMarker|KeyMarker|NextKeyMarker)>([^<]+)`)

// encodeKeys applies encoding-type=url to a listing. The engine does not get that parameter, because stores differ in it.
func encodeKeys(operation string, document []byte) []byte {
	document = keyElement.ReplaceAllFunc(document, func(element []byte) []byte {
		m := keyElement.FindSubmatch(element)
		if operation == "ListObjects" && string(m[2]) == "Prefix" && len(m[1]) == 0 { // SDKs do not decode this one
			return element
		}
		encoded := strings.ReplaceAll(url.QueryEscape(html.UnescapeString(string(m[3]))), "%2F", "/")
		return append(bytes.Clone(element[:len(element)-len(m[3])]), encoded...)
	})

	document = bytes.Replace(document, []byte("<EncodingType></EncodingType>"), nil, 1)
	end := max(bytes.LastIndex(document, []byte("</")), 0)
	return bytes.Join([][]byte{document[:end], document[end:]}, []byte("<EncodingType>url</EncodingType>"))
}
