import{a}from"/console/part-EG3IAHWK.js";import"/console/part-3KFVBO2Y.js";import"/console/part-OPJNATLX.js";import"/console/part-TNBYKMA4.js";export{a as Ceph};
