Given:
  Role: &role
    Type: AWS::IAM::Role
    Properties: &trust
      AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {Service: ec2.amazonaws.com}}]}
  Role2: *role
  User: {Type: AWS::IAM::User}
  Group: {Type: AWS::IAM::Group}
  Managed:
    Type: AWS::IAM::ManagedPolicy
    Properties:
      PolicyDocument: &read {Version: 2012-10-17, Statement: [{Effect: Allow, Action: [s3:GetObject], Resource: "arn:aws:s3:::a/b+c d"}]}
Cases:
- Type: AWS::IAM::Role
  Ref: test-It-\w{12}
  Attributes: {Arn: 'arn:aws:iam::\d+:role/test-It-\w+', RoleId: AROA\w+}
  Create: *trust
  Changes:
  - AssumeRolePolicyDocument: {Statement: [{Effect: Allow, Action: sts:AssumeRole, Principal: {AWS: [!GetAtt User.Arn, !Ref AWS::AccountId]}}]}
  - Description: text
  - MaxSessionDuration: 7200
  - &managed {ManagedPolicyArns: [!Ref Managed]}
  - ManagedPolicyArns: [arn:aws:iam::aws:policy/ReadOnlyAccess]
  - &inline {Policies: [{PolicyName: a, PolicyDocument: *read}, {PolicyName: b, PolicyDocument: *read}]}
  - Policies:
    - {PolicyName: b, PolicyDocument: &write {Version: 2012-10-17, Statement: [{Effect: Allow, Action: s3:PutObject, Resource: "*"}]}}
  - PermissionsBoundary: !Ref Managed
  - Path: /apps/
  - Tags: [{Key: a, Value: b}]
  - RoleName: named
  - {Description: null, MaxSessionDuration: null, ManagedPolicyArns: null, Policies: null, PermissionsBoundary: null, Tags: null}
- Type: AWS::IAM::User
  Unknown: {LoginProfile: a password cannot be read}
  Ref: test-It-\w+
  Changes:
  - *managed
  - *inline
  - Groups: [!Ref Group]
  - PermissionsBoundary: !Ref Managed
  - {Path: /people/, Tags: [{Key: a, Value: b}]}
  - UserName: named
  - LoginProfile: {Password: First-password-1}
  - LoginProfile: {Password: First-password-1, PasswordResetRequired: true}
  - {ManagedPolicyArns: null, Policies: null, Groups: null, PermissionsBoundary: null, Path: null, Tags: null, LoginProfile: null}
- Type: AWS::IAM::Group
  Ref: test-It-\w+
  Changes: [*managed, *inline, {Path: /teams/}, {GroupName: named}, {ManagedPolicyArns: null, Policies: null, Path: null}]
- Type: AWS::IAM::InstanceProfile
  Ref: test-It-\w+
  Attributes: {Arn: '.*:instance-profile/test-It-\w+'}
  Create: {Roles: [!Ref Role]}
  Changes: [{Roles: [!Ref Role2]}, {Path: /apps/}, {InstanceProfileName: named}]
- Type: AWS::IAM::ManagedPolicy
  Ref: arn:aws:iam::\d+:policy/test-It-\w+
  Create: {PolicyDocument: *read}
  Changes:
  - PolicyDocument: *write
  - PolicyDocument: *read # with the rollbacks, this is more than five versions
  - Roles: [!Ref Role]
  - Roles: [!Ref Role2]
  - Users: [!Ref User]
  - Groups: [!Ref Group]
  - Description: text
  - Path: /apps/
  - ManagedPolicyName: named
  - {Roles: null, Users: null, Groups: null}
- Type: AWS::IAM::Policy
  NotDrift: {Users+: a policy of that name on another identity is another policy}
  Ref: test-It-\w+
  Create: {PolicyName: a, PolicyDocument: *read, Roles: [!Ref Role]}
  Changes:
  - PolicyDocument: *write
  - Roles: [!Ref Role2]
  - Users: [!Ref User]
  - Groups: [!Ref Group]
  - PolicyName: b
  - {Roles: null, Users: null}
- Type: AWS::IAM::RolePolicy
  Ref: a\|test-Role-\w+
  Create: {PolicyName: a, PolicyDocument: *read, RoleName: !Ref Role}
  Changes: [{PolicyDocument: *write}, {PolicyName: b}, {RoleName: !Ref Role2}]
