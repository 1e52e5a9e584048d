// Code generated from gen/models and gen/members/organizations.txt; DO NOT EDIT.

package organizations

import "github.com/micacloud/mica/controlplane/api/wire/document"

// AppendDocument implements document.Appender.
func (v *Account) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Email != nil {
			w.Name("Email")
			w.String(*v.Email)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.Paths != nil {
			w.Name("Paths")
			w.List()
			for _, e := range v.Paths {
				w.String(e)
			}
			w.EndList()
		}
		if v.JoinedMethod != nil {
			w.Name("JoinedMethod")
			w.String(*v.JoinedMethod)
		}
		if v.JoinedTimestamp != nil {
			w.Name("JoinedTimestamp")
			w.Time(*v.JoinedTimestamp)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Child) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAccountResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CreateAccountStatus != nil {
			w.Name("CreateAccountStatus")
			v.CreateAccountStatus.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateAccountStatus) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.AccountName != nil {
			w.Name("AccountName")
			w.String(*v.AccountName)
		}
		if v.State != nil {
			w.Name("State")
			w.String(*v.State)
		}
		if v.RequestedTimestamp != nil {
			w.Name("RequestedTimestamp")
			w.Time(*v.RequestedTimestamp)
		}
		if v.CompletedTimestamp != nil {
			w.Name("CompletedTimestamp")
			w.Time(*v.CompletedTimestamp)
		}
		if v.AccountId != nil {
			w.Name("AccountId")
			w.String(*v.AccountId)
		}
		if v.GovCloudAccountId != nil {
			w.Name("GovCloudAccountId")
			w.String(*v.GovCloudAccountId)
		}
		if v.FailureReason != nil {
			w.Name("FailureReason")
			w.String(*v.FailureReason)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateOrganizationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Organization != nil {
			w.Name("Organization")
			v.Organization.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreateOrganizationalUnitResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OrganizationalUnit != nil {
			w.Name("OrganizationalUnit")
			v.OrganizationalUnit.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CreatePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policy != nil {
			w.Name("Policy")
			v.Policy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeAccountResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Account != nil {
			w.Name("Account")
			v.Account.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeCreateAccountStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CreateAccountStatus != nil {
			w.Name("CreateAccountStatus")
			v.CreateAccountStatus.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeOrganizationResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Organization != nil {
			w.Name("Organization")
			v.Organization.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribeOrganizationalUnitResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OrganizationalUnit != nil {
			w.Name("OrganizationalUnit")
			v.OrganizationalUnit.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DescribePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policy != nil {
			w.Name("Policy")
			v.Policy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DisablePolicyTypeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Root != nil {
			w.Name("Root")
			v.Root.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *EnablePolicyTypeResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Root != nil {
			w.Name("Root")
			v.Root.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListAccountsForParentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("Accounts")
			w.List()
			for _, e := range v.Accounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListAccountsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Accounts != nil {
			w.Name("Accounts")
			w.List()
			for _, e := range v.Accounts {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListChildrenResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Children != nil {
			w.Name("Children")
			w.List()
			for _, e := range v.Children {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListCreateAccountStatusResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.CreateAccountStatuses != nil {
			w.Name("CreateAccountStatuses")
			w.List()
			for _, e := range v.CreateAccountStatuses {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListOrganizationalUnitsForParentResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OrganizationalUnits != nil {
			w.Name("OrganizationalUnits")
			w.List()
			for _, e := range v.OrganizationalUnits {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListParentsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Parents != nil {
			w.Name("Parents")
			w.List()
			for _, e := range v.Parents {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListPoliciesForTargetResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListPoliciesResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policies != nil {
			w.Name("Policies")
			w.List()
			for _, e := range v.Policies {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListRootsResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Roots != nil {
			w.Name("Roots")
			w.List()
			for _, e := range v.Roots {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTagsForResourceResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Tags != nil {
			w.Name("Tags")
			w.List()
			for _, e := range v.Tags {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *ListTargetsForPolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Targets != nil {
			w.Name("Targets")
			w.List()
			for _, e := range v.Targets {
				e.AppendDocument(w)
			}
			w.EndList()
		}
		if v.NextToken != nil {
			w.Name("NextToken")
			w.String(*v.NextToken)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Organization) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.FeatureSet != nil {
			w.Name("FeatureSet")
			w.String(*v.FeatureSet)
		}
		if v.MasterAccountArn != nil {
			w.Name("MasterAccountArn")
			w.String(*v.MasterAccountArn)
		}
		if v.MasterAccountId != nil {
			w.Name("MasterAccountId")
			w.String(*v.MasterAccountId)
		}
		if v.MasterAccountEmail != nil {
			w.Name("MasterAccountEmail")
			w.String(*v.MasterAccountEmail)
		}
		if v.AvailablePolicyTypes != nil {
			w.Name("AvailablePolicyTypes")
			w.List()
			for _, e := range v.AvailablePolicyTypes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *OrganizationalUnit) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Path != nil {
			w.Name("Path")
			w.String(*v.Path)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Parent) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Policy) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.PolicySummary != nil {
			w.Name("PolicySummary")
			v.PolicySummary.AppendDocument(w)
		}
		if v.Content != nil {
			w.Name("Content")
			w.String(*v.Content)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PolicySummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Description != nil {
			w.Name("Description")
			w.String(*v.Description)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.AwsManaged != nil {
			w.Name("AwsManaged")
			w.Bool(*v.AwsManaged)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PolicyTargetSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.TargetId != nil {
			w.Name("TargetId")
			w.String(*v.TargetId)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *PolicyTypeSummary) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Type != nil {
			w.Name("Type")
			w.String(*v.Type)
		}
		if v.Status != nil {
			w.Name("Status")
			w.String(*v.Status)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Root) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Id != nil {
			w.Name("Id")
			w.String(*v.Id)
		}
		if v.Arn != nil {
			w.Name("Arn")
			w.String(*v.Arn)
		}
		if v.Name != nil {
			w.Name("Name")
			w.String(*v.Name)
		}
		if v.PolicyTypes != nil {
			w.Name("PolicyTypes")
			w.List()
			for _, e := range v.PolicyTypes {
				e.AppendDocument(w)
			}
			w.EndList()
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *Tag) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Key != nil {
			w.Name("Key")
			w.String(*v.Key)
		}
		if v.Value != nil {
			w.Name("Value")
			w.String(*v.Value)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdateOrganizationalUnitResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.OrganizationalUnit != nil {
			w.Name("OrganizationalUnit")
			v.OrganizationalUnit.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UpdatePolicyResponse) AppendDocument(w *document.Writer) {
	w.Map()
	if v != nil {
		if v.Policy != nil {
			w.Name("Policy")
			v.Policy.AppendDocument(w)
		}
	}
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *AttachPolicyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *CloseAccountResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteOrganizationResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeleteOrganizationalUnitResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DeletePolicyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *DetachPolicyResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *MoveAccountResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *TagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}

// AppendDocument implements document.Appender.
func (v *UntagResourceResult) AppendDocument(w *document.Writer) {
	w.Map()
	w.EndMap()
}
