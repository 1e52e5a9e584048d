import{W as e}from"/console/part-RB4S4MK4.js";var t=(r,n={})=>e(r,"cloudtrail","CloudTrail_20131101.LookupEvents",{MaxResults:50,...n});export{t as a};
