import{a as I}from"/console/part-2F7OAKLF.js";import{D as g,Q as y,r as $}from"/console/part-SP6DA7DX.js";var f=n=>[...y.instances.values()].filter(r=>r.state!=="terminated"&&r.groups.includes(n)),R=n=>n.groups.toSorted((r,e)=>f(r).length-f(e).length)[0]??"";function V(n,r){if(!y.loaded)return $.reach.maybeShared;let e=f(n).filter(t=>t.id!==r?.id).map(t=>t.name||t.id);return e.length===0?"":$.reach.shared(e,r!==void 0)}var m="Created by the launch form",G=(n,r)=>g(n,"DeleteSecurityGroup",{GroupId:r}).then(()=>!0,()=>!1);async function q(n,r){let e=(await g(n,"CreateSecurityGroup",{GroupName:r.name,GroupDescription:m,VpcId:r.vpc||void 0})).text("groupId");try{r.ssh&&await g(n,"AuthorizeSecurityGroupIngress",{GroupId:e,IpProtocol:"tcp",FromPort:22,ToPort:22,CidrIp:"0.0.0.0/0"})}catch(t){throw await G(n,e),t}return e}var W={protocol:"tcp",from:22,to:22},b=n=>n.from===n.to?String(n.from):`${n.from}-${n.to}`,O=n=>b(n)+(n.protocol==="tcp"?"":`/${n.protocol}`);function F(n){let r=new Map;for(let e of n.replace(/\s*([-/])\s*/g,"$1").split(/[\s,;]+/).filter(t=>t!=="")){let[,t="0",a=t,x="tcp"]=/^(\d+)(?:-(\d+))?(?:\/(tcp|udp))?$/.exec(e.toLowerCase())??[],c={protocol:x,from:Number(t),to:Number(a)};if(c.from<1||c.to<c.from||c.to>65535)return new Error(I.badPort(e));r.set(O(c),c)}return[...r.values()]}var u=n=>/^[\w@%+=:,./-]+$/.test(n)?n:`'${n.replace(/'/g,"'\\''")}'`,s=n=>JSON.stringify(n),o=n=>s(n).replace(/([$%])\{/g,"$1$1{"),i=(n,r)=>r.filter(e=>e!==!1).join(n),d=n=>Object.entries({...n.name===""?{}:{Name:n.name},...n.tags}),v=n=>s([{ResourceType:"instance",Tags:d(n).map(([r,e])=>({Key:r,Value:e}))}]),w=n=>s([{DeviceName:n.root.device,Ebs:{VolumeSize:n.root.size}}]),p=(n,r,e)=>[...n.newGroup===null?[]:[r],...n.groups.map(e)],N=({newGroup:n})=>n===null?"":i("",[`group=$(aws ec2 create-security-group \\
  --group-name ${n.name} \\
  --description ${u(m)} \\
  `,n.vpc!==""&&`--vpc-id ${n.vpc} \\
  `,`--query GroupId --output text)
`,...n.ports.map(r=>`aws ec2 authorize-security-group-ingress \\
  --group-id "$group" --protocol ${r.protocol} \\
  --port ${b(r)} --cidr 0.0.0.0/0
`)]),_=(n,r,e,t)=>`${i(`
    `,[`${n} {`,`protocol = "${r}"`,`from_port = ${e}`,`to_port = ${t}`,'cidr_blocks = ["0.0.0.0/0"]'])}
  }`,P=({newGroup:n})=>n===null?"":`${i(`
  `,['resource "aws_security_group" "this" {',`name = ${o(n.name)}`,n.vpc!==""&&`vpc_id = ${o(n.vpc)}`,...n.ports.map(r=>_("ingress",r.protocol,r.from,r.to)),_("egress","-1",0,0)])}
}
`,k=({newGroup:n})=>n===null?"":i("",[`group = ec2.create_security_group(
  GroupName=${s(n.name)},
  Description=${s(m)}`,n.vpc!==""&&`,
  VpcId=${s(n.vpc)}`,`)["GroupId"]
`,...n.ports.map(r=>`ec2.authorize_security_group_ingress(
  GroupId=group, IpProtocol="${r.protocol}",
  FromPort=${r.from}, ToPort=${r.to}, CidrIp="0.0.0.0/0")
`)]),l=n=>n.newGroup!==null||n.groups.length>0;function h(n,r,e){let t=e([],n.only?0:1,n.subnet||"subnet-...");return n.only?[t]:[e(r,0,""),t]}var S=(n,r)=>h(r,[n.subnet!==""&&`SubnetId=${n.subnet}`,l(n)&&`Groups=${p(n,'"$group"',u).join(",")}`],(e,t,a)=>i(",",[`DeviceIndex=${t}`,a!==""&&`SubnetId=${a}`,...e])).join(` \\
    `),C=(n,r)=>h(r,[n.subnet!==""&&`"SubnetId": ${s(n.subnet)}`,l(n)&&`"Groups": [${p(n,"group",s).join(", ")}]`],(e,t,a)=>`{${i(", ",[`"DeviceIndex": ${t}`,a!==""&&`"SubnetId": ${s(a)}`,...e])}}`).join(`,
    `),T=n=>n.lan===null?"":`resource "aws_launch_template" "this" {
  ${h(n.lan,[n.subnet!==""&&`subnet_id = ${o(n.subnet)}`,l(n)&&`security_groups = [${p(n,"aws_security_group.this.id",o).join(", ")}]`],(r,e,t)=>`${i(`
    `,["network_interfaces {",`device_index = ${e}`,t!==""&&`subnet_id = ${o(t)}`,...r])}
  }`).join(`
  `)}
}
`;function j(n){let r=i(` \\
  `,["aws ec2 run-instances",`--image-id ${n.image}`,`--instance-type ${n.type}`,n.count>1&&`--count ${n.count}`,n.key!==""&&`--key-name ${u(n.key)}`,n.lan!==null&&`--network-interfaces ${S(n,n.lan)}`,n.lan===null&&n.subnet!==""&&`--subnet-id ${n.subnet}`,n.ipv6Count!==null&&`--ipv6-address-count ${n.ipv6Count}`,n.lan===null&&l(n)&&`--security-group-ids ${p(n,'"$group"',u).join(" ")}`,n.profile!==""&&`--iam-instance-profile ${u(s({Name:n.profile}))}`,n.root.size>0&&`--block-device-mappings ${u(w(n))}`,n.data!==""&&`--user-data ${u(n.data)}`,d(n).length>0&&`--tag-specifications ${u(v(n))}`,n.numbering!==null&&"--query 'Instances[].InstanceId' --output text"]);if(n.numbering===null)return r;let e=`${u(`[{"Key":"Name","Value":${s(n.numbering.prefix).slice(0,-1)}`)}$n'"}]'`;return`n=${n.numbering.first}
for id in $(${r})
do
  aws ec2 create-tags --resources "$id" \\
    --tags ${e}
  n=$((n + 1))
done`}function z(n){let r=n.numbering===null?o(n.name):`${o(n.numbering.prefix).slice(0,-1)}\${count.index + ${n.numbering.first}}"`;return`${i(`
  `,['resource "aws_instance" "this" {',n.count>1&&`count = ${n.count}`,`ami = ${o(n.image)}`,`instance_type = ${o(n.type)}`,n.key!==""&&`key_name = ${o(n.key)}`,n.lan!==null&&"launch_template { id = aws_launch_template.this.id }",n.lan===null&&n.subnet!==""&&`subnet_id = ${o(n.subnet)}`,n.ipv6Count!==null&&`ipv6_address_count = ${n.ipv6Count}`,n.lan===null&&l(n)&&`vpc_security_group_ids = [${p(n,"aws_security_group.this.id",o).join(", ")}]`,n.profile!==""&&`iam_instance_profile = ${o(n.profile)}`,n.root.size>0&&`root_block_device { volume_size = ${n.root.size} }`,n.data!==""&&`user_data = ${o(n.data)}`,d(n).length>0&&`tags = { ${d(n).map(([e,t])=>e==="Name"?`Name = ${r}`:`${o(e)} = ${o(t)}`).join(", ")} }`])}
}`}function D(n){let r=`ec2.run_instances(
  ${i(`,
  `,[`ImageId=${s(n.image)}`,`InstanceType=${s(n.type)}`,`MinCount=${n.count}, MaxCount=${n.count}`,n.key!==""&&`KeyName=${s(n.key)}`,n.lan!==null&&`NetworkInterfaces=[${C(n,n.lan)}]`,n.lan===null&&n.subnet!==""&&`SubnetId=${s(n.subnet)}`,n.ipv6Count!==null&&`Ipv6AddressCount=${n.ipv6Count}`,n.lan===null&&l(n)&&`SecurityGroupIds=[${p(n,"group",s).join(", ")}]`,n.profile!==""&&`IamInstanceProfile=${s({Name:n.profile})}`,n.root.size>0&&`BlockDeviceMappings=${w(n)}`,n.data!==""&&`UserData=${s(n.data)}`,d(n).length>0&&`TagSpecifications=${v(n)}`])})`;return n.numbering===null?r:`launched = ${r}["Instances"]
for n, i in enumerate(launched, ${n.numbering.first}):
  ec2.create_tags(Resources=[i["InstanceId"]],
    Tags=[{"Key": "Name", "Value": ${s(n.numbering.prefix)} + str(n)}])`}var H={"AWS CLI":n=>N(n)+j(n),Terraform:n=>P(n)+T(n)+z(n),boto3:n=>k(n)+D(n)};export{f as a,R as b,V as c,m as d,G as e,q as f,W as g,O as h,F as i,u as j,d as k,H as l};
