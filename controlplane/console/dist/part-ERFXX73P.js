import{c as r,d as s}from"/console/part-UQLKP5CM.js";var p=(o,t)=>async e=>{let[i,l]=await Promise.all([r(e,o),s(e,"vpc")]);return i.map(a=>t(a,l))};export{p as a};
