package protocol

import (
	"cmp"
	"net/http"

	"github.com/micacloud/mica/controlplane/api/wire/document"
	"github.com/micacloud/mica/controlplane/api/wire/xmlenc"
	"github.com/micacloud/mica/internal/aws/apierr"
)

// Output is a handler's response: a generated structure, which encodes its members in its service's protocols, or Raw.
type Output any

// Raw is an Output that AppendMembers has already encoded in the request's protocol: a stored response, or a response
// from another server.
type Raw []byte

// Writes reports whether all of the service's protocols can write an Output.
func (s *Service) Writes(out Output) bool {
	for _, p := range s.Protocols {
		ok := false
		if p.inXML() {
			_, ok = out.(xmlenc.Appender)
		} else {
			_, ok = out.(document.Appender)
		}
		if !ok {
			return false
		}
	}
	return true
}

// AppendMembers appends a response's members, without the protocol's envelope.
func (p Protocol) AppendMembers(b []byte, out Output) []byte {
	if raw, ok := out.(Raw); ok {
		return append(b, raw...)
	}
	switch p {
	case JSON10, JSON11:
		return document.JSON(b, out.(document.Appender))
	case CBOR:
		return document.CBOR(b, out.(document.Appender))
	case RESTJSON:
		return appendREST(b, out)
	case RESTXML:
		return appendRESTXML(b, out)
	}
	return out.(xmlenc.Appender).AppendXML(b)
}

const prologue = `<?xml version="1.0" encoding="UTF-8"?>` + "\n"

// AppendAnswer appends the answer to an action.
func (s *Service) AppendAnswer(b []byte, p Protocol, action, requestID string, out Output) []byte {
	if !p.inXML() {
		return p.AppendMembers(b, out)
	}
	if p == RESTXML {
		return s.appendRESTXMLAnswer(b, action, out)
	}
	b = append(b, prologue+"<"...)
	b = append(b, action...)
	b = append(b, `Response xmlns="`...)
	b = append(b, s.Namespace...)
	b = append(b, `">`...)
	if p == EC2Query {
		b = xmlenc.Text(b, "<requestId>", requestID)
		b = p.AppendMembers(b, out)
	} else {
		b = append(b, "<"+action+"Result>"...)
		b = p.AppendMembers(b, out)
		b = append(b, "</"+action+"Result><ResponseMetadata>"...)
		b = xmlenc.Text(b, "<RequestId>", requestID)
		b = append(b, "</ResponseMetadata>"...)
	}
	return append(b, "</"+action+"Response>"...)
}

// AppendError appends an error as the service's clients expect it.
func (s *Service) AppendError(b []byte, p Protocol, e *apierr.Error, requestID string) []byte {
	if !p.inXML() {
		if p == RESTJSON {
			p = JSON11 // an error has no members in headers
		}
		return p.AppendMembers(b, failure{s.class(e), e.Message})
	}
	b = append(b, prologue...)
	if p == EC2Query {
		b = append(b, "<Response><Errors><Error>"...)
		b = xmlenc.Text(b, "<Code>", e.Code)
		b = xmlenc.Text(b, "<Message>", e.Message)
		b = append(b, "</Error></Errors>"...)
		b = xmlenc.Text(b, "<RequestID>", requestID)
		return append(b, "</Response>"...)
	}
	if p == RESTXML && s.Name == S3 { // only S3 has no element around the error
		b = append(b, "<Error>"...)
		b = xmlenc.Text(b, "<Code>", e.Code)
		b = xmlenc.Text(b, "<Message>", e.Message)
		b = xmlenc.Text(b, "<RequestId>", requestID)
		return append(b, "</Error>"...)
	}
	fault := "Sender"
	if e.Status >= 500 {
		fault = "Receiver"
	}
	b = append(b, `<ErrorResponse xmlns="`+s.Namespace+`"><Error>`...)
	b = xmlenc.Text(b, "<Type>", fault)
	b = xmlenc.Text(b, "<Code>", e.Code)
	b = xmlenc.Text(b, "<Message>", e.Message)
	b = append(b, "</Error>"...)
	b = xmlenc.Text(b, "<RequestId>", requestID)
	return append(b, "</ErrorResponse>"...)
}

// failure is an error as a document.
type failure struct{ class, message string }

// class returns an error's name in JSON and CBOR.
func (s *Service) class(e *apierr.Error) string { return cmp.Or(s.Classes[e.Code], e.Code) }

// AppendDocument implements document.Appender.
func (f failure) AppendDocument(w *document.Writer) {
	w.Map()
	w.Name("__type")
	w.String(f.class)
	w.Name("message")
	w.String(f.message)
	w.EndMap()
}

// ContentType returns the media type of the protocol's responses.
func (p Protocol) ContentType() string {
	switch p {
	case JSON10:
		return "application/x-amz-json-1.0"
	case JSON11:
		return "application/x-amz-json-1.1"
	case CBOR:
		return "application/cbor"
	case RESTJSON:
		return "application/json"
	case EC2Query:
		return "text/xml;charset=UTF-8"
	}
	return "text/xml" // OpenBao and Vault accept nothing else from STS
}

// SetHead sets the headers of an answer, or of the error e.
func (s *Service) SetHead(p Protocol, h http.Header, e *apierr.Error) {
	h.Set("Content-Type", p.ContentType())
	if s.Signs == S3 {
		h.Set("Content-Type", "application/xml")
	}
	if p == CBOR {
		h.Set(smithyProtocol, rpcV2)
	}
	if e == nil || p.inXML() {
		return
	}
	h.Set("x-amzn-ErrorType", s.class(e)) // some clients read this, others the body
	if s.Protocols[0] == AWSQuery {
		// Programs that were written for Query look for its codes.
		fault := "Sender"
		if e.Status >= 500 {
			fault = "Receiver"
		}
		h.Set("x-amzn-query-error", e.Code+";"+fault)
	}
}
