package protocol

import (
	"maps"

	"github.com/micacloud/mica/internal/apierr"
)

// refusals has the codes that services have for what is refused before a handler runs, where
// they differ from EC2's: clients try again, or ask for other credentials, by the code.
var refusals = map[Protocol]map[string]apierr.Error{
	AWSQuery: {
		"UnauthorizedOperation": {Code: "AccessDenied", Status: 403},
		"RequestLimitExceeded":  {Code: "Throttling", Status: 400},
	},
	JSON10: inDocuments, JSON11: inDocuments, RESTJSON: inREST(),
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
	"UnknownParameter":           {Code: "ValidationException", Status: 400},
	"MissingParameter":           {Code: "ValidationException", Status: 400},
	"InvalidParameterValue":      {Code: "ValidationException", Status: 400},
	"DryRunOperation":            {Code: "DryRunOperationException", Status: 400},
	"Unavailable":                {Code: "ServiceUnavailableException", Status: 503},
	"ServiceUnavailable":         {Code: "ServiceUnavailableException", Status: 503},
	"InternalError":              {Code: "InternalServerError", Status: 500},
}

// inREST is inDocuments for services that have statuses of their own.
func inREST() map[string]apierr.Error {
	out := maps.Clone(inDocuments)
	out["IdempotentParameterMismatch"] = apierr.Error{Code: "ConflictException", Status: 409}
	return out
}

// Refusal returns an error with the service's own code. The front's errors and those of
// decoding are EC2's; handlers use their service's own, which stay as they are.
func (s *Service) Refusal(e *apierr.Error) *apierr.Error {
	own, ok := refusals[s.Protocols[0]][e.Code]
	if !ok {
		return e
	}
	out := *e
	out.Code, out.Status = own.Code, own.Status
	if s.Invalid != "" && own.Code == "ValidationException" {
		out.Code = s.Invalid
	}
	return &out
}
