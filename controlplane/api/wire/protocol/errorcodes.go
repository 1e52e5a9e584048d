package protocol

import (
	"maps"
	"slices"

	"github.com/micacloud/mica/internal/aws/apierr"
)

// refusals has the services' error codes for requests that are refused before a handler runs, where they differ from
// EC2's. Clients decide by the code whether to retry or to refresh their credentials.
var refusals = map[Protocol]map[string]apierr.Error{
	AWSQuery: inXML, RESTXML: inXML, JSON10: inDocuments, JSON11: inDocuments, RESTJSON: inREST(),
}

var inXML = map[string]apierr.Error{
	"UnauthorizedOperation": {Code: "AccessDenied", Status: 403},
	"RequestLimitExceeded":  {Code: "Throttling", Status: 400},
}

var inDocuments = map[string]apierr.Error{
	"UnauthorizedOperation":      {Code: "AccessDeniedException", Status: 400},
	"RequestLimitExceeded":       {Code: "ThrottlingException", Status: 400},
	"MissingAuthenticationToken": {Code: "MissingAuthenticationTokenException", Status: 400},
	"IncompleteSignature":        {Code: "IncompleteSignatureException", Status: 400},
	"SignatureDoesNotMatch":      {Code: "InvalidSignatureException", Status: 400},
	"InvalidClientTokenId":       {Code: "UnrecognizedClientException", Status: 400},
	"AuthFailure":                {Code: "UnrecognizedClientException", Status: 400},
	"MissingAction":              {Code: "UnknownOperationException", Status: 400},
	"InvalidAction":              {Code: "UnknownOperationException", Status: 400},
	"UnsupportedOperation":       {Code: "UnsupportedOperationException", Status: 400},
	"DryRunOperation":            {Code: "DryRunOperationException", Status: 400},
	"Unavailable":                {Code: "ServiceUnavailableException", Status: 503},
	"ServiceUnavailable":         {Code: "ServiceUnavailableException", Status: 503},
	"InternalError":              {Code: "InternalServerError", Status: 500},
}

// inREST is inDocuments for services that have their own HTTP statuses.
func inREST() map[string]apierr.Error {
	out := maps.Clone(inDocuments)
	out["IdempotentParameterMismatch"] = apierr.Error{Code: "ConflictException", Status: 409}
	return out
}

// violations are EC2's codes for a request that violates the model, or that has a member which Mica refuses.
var violations = []string{"UnknownParameter", "MissingParameter", "InvalidParameterValue", "InvalidQueryParameter", "Unsupported"}

// Refusal returns an error with the service's own code. The errors of the front and of decoding have
// EC2's codes. Handlers use their service's own codes, which stay as they are.
func (s *Service) Refusal(e *apierr.Error) *apierr.Error {
	out := *e
	violates := slices.Contains(violations, e.Code) || (s.Protocols[0] == RESTXML && e.Code == "SerializationException")
	codes := refusals[s.Protocols[0]]
	if s.Signs == S3 {
		codes = inS3
	}
	if own, ok := codes[e.Code]; ok {
		out.Code, out.Status = own.Code, own.Status
	} else if s.Invalid != "" && violates && s.Classes[e.Code] == "" {
		out.Code = s.Invalid // a code in Classes is one that the service's model has too
	}
	return &out
}
